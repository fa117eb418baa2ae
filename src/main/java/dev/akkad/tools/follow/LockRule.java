package dev.akkad.tools.follow;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Decides which command may write to an etcd. The lock is made of leases, because a key would make a revision.
 *
 * <p>A command that sees no claim grants one: a lease with a new id from a reserved range. It takes the lock once it
 * sees no other claim beside its own, so of two claims the later one cannot succeed while the earlier lives. No id is
 * used again, so a renewal or a late revocation never meets another command's lease.
 */
final class LockRule {
    private static final int RANDOM_BITS = 24;
    private static final long RANGE = 0x0a44_ad00_0000_0000L;

    /** While this lease exists, only a cut-over may have the lock. */
    static final long REQUEST = RANGE + 2;

    enum Step {
        /** It has no claim, and may make none. */
        WAIT,
        CLAIM,
        /** It keeps its claim as it is, until a rival has withdrawn. */
        RENEW,
        /** It renews its claim, and may write. */
        HOLD,
        /** Its claim has ended, or must give way. */
        WITHDRAW
    }

    private LockRule() {}

    static boolean isReserved(long lease) {
        return lease >>> RANDOM_BITS == RANGE >>> RANDOM_BITS;
    }

    static long newClaim(RandomGenerator random) {
        return random.nextLong(REQUEST + 1, RANGE + (1L << RANDOM_BITS));
    }

    /**
     * @param leases all that the target has, read after {@code own} was granted
     * @param own this command's claim; 0 = none
     */
    static Step next(List<Long> leases, long own, boolean cutsOver) {
        List<Long> rivals = leases.stream()
                .filter(id -> isReserved(id) && id != REQUEST && id != own)
                .toList();
        boolean mustYield = !cutsOver && leases.contains(REQUEST);
        if (own == 0) {
            return rivals.isEmpty() && !mustYield ? Step.CLAIM : Step.WAIT;
        }
        if (mustYield || !leases.contains(own) || rivals.stream().anyMatch(id -> id < own)) {
            return Step.WITHDRAW;
        }
        return rivals.isEmpty() ? Step.HOLD : Step.RENEW;
    }
}
