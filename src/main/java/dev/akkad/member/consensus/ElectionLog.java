package dev.akkad.member.consensus;

import dev.akkad.base.Dispatch;
import dev.akkad.base.LogThrottle;
import dev.akkad.member.time.Clock;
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

    private static final Dispatch<Step.VoteRefused, VoteRefusal, String> REFUSALS =
            Dispatch.<Step.VoteRefused, VoteRefusal, String>over(VoteRefusal.class)
                    .on(VoteRefusal.StaleTerm.class, (vote, r) -> "this member is already at term " + r.currentTerm())
                    .on(VoteRefusal.LeaderKnown.class, (vote, r) -> hex(r.leader()) + " is still the leader")
                    .on(VoteRefusal.AlreadyVoted.class, (vote, r) -> "already voted for " + hex(r.votedFor()))
                    .on(VoteRefusal.LogBehind.class, (vote, r) -> describe(r))
                    .build();

    private static final Dispatch<Step.ElectionLost, ElectionLoss, String> LOSSES =
            Dispatch.<Step.ElectionLost, ElectionLoss, String>over(ElectionLoss.class)
                    .on(ElectionLoss.Refused.class, (lost, r) -> "too many voters refused")
                    .on(ElectionLoss.TimedOut.class, (lost, r) -> "no quorum within the election timeout")
                    .on(ElectionLoss.OtherLeader.class, (lost, r) -> hex(r.leader()) + " leads term " + r.term())
                    .on(ElectionLoss.HigherTerm.class, (lost, r) -> hex(r.member()) + " is at term " + r.term())
                    .on(ElectionLoss.VotedForOther.class, (lost, r) -> "voted for " + hex(r.candidate()))
                    .build();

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
                    REFUSALS.apply(vote, vote.reason()));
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
                    LOSSES.apply(lost, lost.reason()),
                    lost.quorum(),
                    hex(lost.granted()),
                    hex(lost.refused()),
                    hex(lost.unanswered()));
        }
    }

    private static String describe(VoteRefusal.LogBehind log) {
        return "its log (term " + log.candidateLastTerm() + ", index " + log.candidateLastIndex()
                + ") is behind this member's (term " + log.lastTerm() + ", index " + log.lastIndex() + ")";
    }

    private static List<String> hex(List<Long> ids) {
        return ids.stream().map(Long::toHexString).toList();
    }

    private static String hex(long id) {
        return Long.toHexString(id);
    }
}
