package dev.akkad.sim.loop;

/** A running hash of a run's events. Two runs with equal digests count as identical. */
public final class Digest {
    private static final long PRIME = 0x9E3779B97F4A7C15L;

    private long value = PRIME;

    public void add(long fact) {
        long mixed = (value ^ fact) * PRIME;
        value = mixed ^ mixed >>> 29;
    }

    public void add(byte[] bytes) {
        long hash = bytes.length;
        for (byte each : bytes) {
            hash = hash * 31 + each;
        }
        add(hash);
    }

    public long value() {
        return value;
    }

    @Override
    public String toString() {
        return "%016x".formatted(value);
    }
}
