package dev.akkad.member.consensus;

import dev.akkad.base.LogThrottle;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.ElectionLoss;
import dev.akkad.raft.Step;
import dev.akkad.raft.VoteRefusal;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why this member suspected its leader, refused a vote or lost an election.
 *
 * <p>A partitioned member campaigns once per election timeout for as long as the partition lasts. So an identical
 * notice is logged once per {@link #PERIOD}, and at most {@value #LINES_MAX} different ones are. The next line that is
 * logged carries the number of those left out.
 */
final class ElectionLog {
    static final Duration PERIOD = Duration.ofMinutes(1);
    static final int LINES_MAX = 60;

    private static final Logger LOG = LoggerFactory.getLogger(ElectionLog.class);

    private final Clock clock;
    private final LogThrottle repeats = new LogThrottle(1, PERIOD.toMillis());
    private final LogThrottle lines = new LogThrottle(LINES_MAX, PERIOD.toMillis());
    private long suppressed;

    ElectionLog(Clock clock) {
        this.clock = clock;
    }

    void log(Step.ElectionNotice notice) {
        long now = clock.monotonicMillis();
        if (!repeats.admits(notice, now) || !lines.admits(now)) {
            suppressed++;
            return;
        }
        var line = suppressed == 0 ? LOG.atInfo() : LOG.atInfo().addKeyValue("suppressed-lines", suppressed);
        suppressed = 0;
        if (notice instanceof Step.VoteRefused vote) {
            line.log(
                    "refused {} for {} at term {}: {}",
                    vote.preVote() ? "pre-vote" : "vote",
                    hex(vote.candidate()),
                    vote.term(),
                    describe(vote.reason()));
        } else if (notice instanceof Step.LeaderSuspected suspected) {
            line.log(
                    "suspecting leader {} of term {}: its connections have closed, and a new one is refused",
                    hex(suspected.leader()),
                    suspected.term());
        } else if (notice instanceof Step.ElectionLost lost) {
            line.log(
                    "lost {} for term {}: {} (quorum {}, granted {}, refused {}, no answer {})",
                    lost.preVote() ? "pre-vote" : "election",
                    lost.term(),
                    describe(lost.reason()),
                    lost.quorum(),
                    hex(lost.granted()),
                    hex(lost.refused()),
                    hex(lost.unanswered()));
        }
    }

    private static String describe(VoteRefusal refusal) {
        return switch (refusal) {
            case VoteRefusal.StaleTerm stale -> "this member is already at term " + stale.currentTerm();
            case VoteRefusal.LeaderKnown known -> hex(known.leader()) + " is still the leader";
            case VoteRefusal.AlreadyVoted voted -> "already voted for " + hex(voted.votedFor());
            case VoteRefusal.LogBehind log ->
                "its log (term " + log.candidateLastTerm() + ", index " + log.candidateLastIndex()
                        + ") is behind this member's (term " + log.lastTerm() + ", index " + log.lastIndex() + ")";
        };
    }

    private static String describe(ElectionLoss loss) {
        return switch (loss) {
            case ElectionLoss.Refused _ -> "too many voters refused";
            case ElectionLoss.TimedOut _ -> "no quorum within the election timeout";
            case ElectionLoss.OtherLeader other -> hex(other.leader()) + " leads term " + other.term();
            case ElectionLoss.HigherTerm higher -> hex(higher.member()) + " is at term " + higher.term();
            case ElectionLoss.VotedForOther voted -> "voted for " + hex(voted.candidate());
        };
    }

    private static List<String> hex(List<Long> ids) {
        return ids.stream().map(Long::toHexString).toList();
    }

    private static String hex(long id) {
        return Long.toHexString(id);
    }
}
