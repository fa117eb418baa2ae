package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.ElectionLoss;
import dev.akkad.raft.Step;
import dev.akkad.raft.VoteRefusal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class ElectionLogTest {
    private static final String VOTES = " (quorum 2, granted [a], refused [b], no answer [c])";

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(ElectionLog.class);

    private long nowMillis;

    private final ElectionLog log = new ElectionLog(new Clock() {
        @Override
        public long monotonicMillis() {
            return nowMillis;
        }

        @Override
        public long monotonicNanos() {
            return nowMillis * 1_000_000;
        }

        @Override
        public long wallMillis() {
            return nowMillis;
        }
    });

    private static Step.ElectionLost lost(boolean preVote, long term, ElectionLoss reason) {
        return new Step.ElectionLost(preVote, term, reason, 2, List.of(0xaL), List.of(0xbL), List.of(0xcL));
    }

    @Test
    void refusedVoteIsLoggedWithItsReason() {
        log.log(new Step.VoteRefused(false, 0xb, 4, new VoteRefusal.StaleTerm(5)));
        log.log(new Step.VoteRefused(true, 0xb, 4, new VoteRefusal.LeaderKnown(-1)));
        log.log(new Step.VoteRefused(false, 0xb, 4, new VoteRefusal.AlreadyVoted(0xc)));
        log.log(new Step.VoteRefused(true, 0xb, 4, new VoteRefusal.LogBehind(2, 99, 3, 100)));

        assertThat(lines.all())
                .containsExactly(
                        "refused vote for b at term 4: this member is already at term 5",
                        "refused pre-vote for b at term 4: ffffffffffffffff is still the leader",
                        "refused vote for b at term 4: already voted for c",
                        "refused pre-vote for b at term 4: its log (term 2, index 99)"
                                + " is behind this member's (term 3, index 100)");
    }

    @Test
    void lostElectionIsLoggedWithItsReasonAndVotes() {
        log.log(lost(false, 4, new ElectionLoss.Refused()));
        log.log(lost(true, 4, new ElectionLoss.TimedOut()));
        log.log(lost(false, 4, new ElectionLoss.OtherLeader(0xc, 4)));
        log.log(lost(false, 4, new ElectionLoss.HigherTerm(0xc, 6)));
        log.log(lost(true, 4, new ElectionLoss.VotedForOther(0xc)));

        assertThat(lines.all())
                .containsExactly(
                        "lost election for term 4: too many voters refused" + VOTES,
                        "lost pre-vote for term 4: no quorum within the election timeout" + VOTES,
                        "lost election for term 4: c leads term 4" + VOTES,
                        "lost election for term 4: c is at term 6" + VOTES,
                        "lost pre-vote for term 4: voted for c" + VOTES);
    }

    @Test
    void identicalNoticeIsLoggedOnceAMinuteWithACount() {
        for (; nowMillis <= ElectionLog.PERIOD.toMillis(); nowMillis += 1000) {
            log.log(lost(true, 4, new ElectionLoss.TimedOut()));
        }

        assertThat(lines.all()).hasSize(2).last().asString().contains("suppressed-lines=\"59\"");
    }

    /** Without pre-vote, each attempt of a partitioned member has a new term. */
    @Test
    void differentNoticesAreBoundedToo() {
        for (int term = 1; term <= 1000; term++) {
            log.log(lost(false, term, new ElectionLoss.TimedOut()));
        }
        assertThat(lines.all()).hasSize(ElectionLog.LINES_MAX);

        nowMillis += ElectionLog.PERIOD.toMillis();
        log.log(lost(false, 1001, new ElectionLoss.TimedOut()));
        assertThat(lines.all()).hasSize(ElectionLog.LINES_MAX + 1);
    }
}
