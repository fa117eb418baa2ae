package dev.akkad.sim.engine.threads;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/** The random numbers of the calling process. */
public final class Chances {
    /** Holds no state, so a static field may keep it for all processes. */
    private static final Random OF_THE_CALLER = new Random() {
        @Override
        protected int next(int bits) {
            return (int) (seed() >>> (Long.SIZE - bits));
        }

        // The inherited one keeps a second number for the next caller.
        @Override
        public synchronized double nextGaussian() {
            return new Random(seed()).nextGaussian();
        }
    };

    private Chances() {}

    /** Takes the place of {@code new SecureRandom()}. */
    public static class Secure extends SecureRandom {
        public Secure() {}

        public Secure(byte[] seed) {
            super(seed);
        }

        @Override
        public void nextBytes(byte[] bytes) {
            OF_THE_CALLER.nextBytes(bytes);
        }
    }

    /** For a generator that was given none. */
    public static long seed() {
        Life life = Life.currentOrNull();
        return (life == null ? ThreadLocalRandom.current() : life.random()).nextLong();
    }

    /** Takes the place of {@code ThreadLocalRandom.current()}, whose numbers depend on the thread's id. */
    public static Random current() {
        return OF_THE_CALLER;
    }

    @Replaces("java.util.random.RandomGenerator")
    public static RandomGenerator getDefault() {
        return OF_THE_CALLER;
    }

    @Replaces("java.lang.Math")
    public static double random() {
        return OF_THE_CALLER.nextDouble();
    }

    @Replaces("java.util.Collections")
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, OF_THE_CALLER);
    }

    /** Of version 4 and the usual variant. */
    @Replaces("java.util.UUID")
    public static UUID randomUUID() {
        return new UUID(seed() & ~0xf000L | 0x4000L, seed() >>> 2 | Long.MIN_VALUE);
    }
}
