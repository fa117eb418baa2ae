package dev.akkad.member.runtime.environment;

import dev.akkad.base.heap.HeapPool;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Clock;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * A member's settings, meters and heap, and its sources of time, randomness and ids, which the simulation replaces.
 *
 * @param ids request ids that no other member and no earlier process of this one has used
 */
public record MemberEnvironment(
        MemberSettings settings,
        Clock clock,
        RandomGenerator random,
        LongSupplier ids,
        MemberMeters meters,
        HeapPool heap) {
    public long nextId() {
        return ids.getAsLong();
    }

    /** Counts and logs a message from or to {@code peer} that is dropped. */
    public void dropped(Drops.Reason reason, long peer) {
        meters.peers().drops.add(reason, peer, 1, clock.monotonicMillis());
    }

    /** Not from the member's generator, which belongs to Raft's thread. */
    public long newRandomId() {
        long seed = nextId() ^ Long.reverse(clock.monotonicNanos()) ^ clock.wallMillis();
        return new SplittableRandom(seed).nextLong() | 1;
    }
}
