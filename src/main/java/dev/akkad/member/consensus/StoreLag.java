package dev.akkad.member.consensus;

import dev.akkad.member.peer.codec.MemberReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when a leader whose store holds up its clients gives way. It has no effects, and reads no clock.
 *
 * <p>A store that stands still may be stuck, or may work on one long entry, which no successor would finish sooner. The
 * other voters tell which it is, because they apply the same entries. So the leader gets a request time-out from the
 * moment when a voter was last busy too, and on top of that as long as the voter took. With a time-out of 7 s:
 *
 * <pre>
 * the voter was busy    the leader yields to it after
 * not at all            7 s
 * for 10 s              10 + 7 + 10 s
 * until now             never
 * </pre>
 */
final class StoreLag {
    private static final int DOUBLINGS_MAX = 4;

    /** Only a leader asks for current reports, once a second. */
    private static final long REPORTS_MILLIS = 2500;

    /**
     * A voter that could take over, with its last report. Both times are 0 if it has sent none.
     *
     * @param busyMillis see {@link MemberReport#busyMillis}
     */
    record Voter(long id, long reportedAtMillis, long busyMillis) {}

    sealed interface Decision {}

    record Yield(long to) implements Decision {}

    enum Stay implements Decision {
        WITHIN_PATIENCE,
        NO_SUCCESSOR,
        AWAITING_REPORTS,
        OTHERS_BUSY_TOO
    }

    private final long timeoutMillis;

    /** How far into the leader's present wait each voter was last seen to be busy too. */
    private final Map<Long, Long> sharedMillis = new HashMap<>();

    private int handOvers;
    private long stored;
    private long movedAtMillis;
    private long reportsDueMillis = Long.MIN_VALUE;

    StoreLag(Duration requestTimeout, long nowMillis) {
        this.timeoutMillis = requestTimeout.toMillis();
        this.movedAtMillis = nowMillis;
    }

    /** Call at each tick at which this member does not lead. */
    void follows(long nowMillis) {
        reportsDueMillis = nowMillis + REPORTS_MILLIS;
    }

    /** Call at each tick at which the store holds up nobody. */
    void keepsUp(long nowMillis) {
        handOvers = 0;
        beginWait(nowMillis);
    }

    /**
     * Call at each other tick.
     *
     * @param storedIndex the last entry that the store has written
     * @param voters in the order of preference
     */
    Decision heldUp(long storedIndex, List<Voter> voters, long nowMillis) {
        if (storedIndex != stored) {
            stored = storedIndex;
            beginWait(nowMillis);
        }
        for (Voter voter : voters) {
            if (sharesTheWait(voter)) {
                sharedMillis.put(voter.id(), voter.reportedAtMillis() - movedAtMillis);
            }
        }
        Decision decision = decide(voters, nowMillis);
        if (decision instanceof Yield) {
            handOvers = Math.min(handOvers + 1, DOUBLINGS_MAX);
            beginWait(nowMillis);
        }
        return decision;
    }

    private void beginWait(long nowMillis) {
        movedAtMillis = nowMillis;
        sharedMillis.clear();
    }

    /** A voter that is merely slow has many short waits, which must not excuse a long one of the leader for ever. */
    private boolean sharesTheWait(Voter voter) {
        long leaderMillis = voter.reportedAtMillis() - movedAtMillis;
        return leaderMillis > 0 && voter.busyMillis() >= Math.max(MemberReport.STUCK_MILLIS, leaderMillis / 2);
    }

    private Decision decide(List<Voter> voters, long nowMillis) {
        long waitedMillis = nowMillis - movedAtMillis;
        // The patience doubles with each transfer, because voters that send no report may all be equally slow.
        long patience = timeoutMillis << handOvers;
        if (waitedMillis <= patience) {
            return Stay.WITHIN_PATIENCE;
        }
        if (voters.isEmpty()) {
            return Stay.NO_SUCCESSOR;
        }
        if (nowMillis < reportsDueMillis) {
            return Stay.AWAITING_REPORTS;
        }
        for (Voter voter : voters) {
            long took = sharedMillis.getOrDefault(voter.id(), 0L);
            long allowance = Math.min(took, timeoutMillis << DOUBLINGS_MAX); // its disk may have been full for hours
            if (waitedMillis > took + patience + allowance) {
                return new Yield(voter.id());
            }
        }
        return Stay.OTHERS_BUSY_TOO;
    }
}
