package dev.akkad.sim.loop;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;

/** The source of all randomness: one seed, and an independent stream from it for each purpose. */
public final class Chance {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;
    private static final int PROBE = 0x61c88647;

    private Chance() {}

    /** The stream for one purpose, so that an extra draw in one place shifts no other. */
    public static SplittableRandom stream(long seed, String purpose) {
        return new SplittableRandom(mix(seed, purpose));
    }

    public static long mix(long seed, String purpose) {
        long mixed = seed * GOLDEN;
        for (int i = 0; i < purpose.length(); i++) {
            mixed = (mixed ^ purpose.charAt(i)) * 0x100000001b3L;
        }
        return mixed ^ mixed >>> 31;
    }

    /** Seeds this thread's ThreadLocalRandom, from which Akka draws actor UIDs and hence the order of hash sets. */
    public static void seedThisThread(long seed) {
        ThreadLocalRandom.current().nextInt(); // otherwise its first use would reseed it
        try {
            // Unsafe is the only way to set this seed. Reflection avoids javac's warning about the class.
            Class<?> unsafeClass = Class.forName("sun.misc.Unsafe");
            Field instance = unsafeClass.getDeclaredField("theUnsafe");
            instance.setAccessible(true);
            Object unsafe = instance.get(null);
            Method offset = unsafeClass.getMethod("objectFieldOffset", Field.class);
            Method putLong = unsafeClass.getMethod("putLong", Object.class, long.class, long.class);
            Method putInt = unsafeClass.getMethod("putInt", Object.class, long.class, int.class);
            Thread thread = Thread.currentThread();
            putLong.invoke(
                    unsafe,
                    thread,
                    offset.invoke(unsafe, Thread.class.getDeclaredField("threadLocalRandomSeed")),
                    mix(seed, "thread"));
            putInt.invoke(
                    unsafe,
                    thread,
                    offset.invoke(unsafe, Thread.class.getDeclaredField("threadLocalRandomProbe")),
                    PROBE);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JVM does not allow seeding ThreadLocalRandom", e);
        }
    }
}
