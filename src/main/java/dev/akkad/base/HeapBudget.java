package dev.akkad.base;

/**
 * How a heap is divided. The <em>data</em> are what lasts there: the index, the leases and the users. They may grow to
 * the limit, and for the sake of a delete into the reserve above it. The rest is for the program, for requests and
 * responses on their way, and for the garbage collector.
 */
public record HeapBudget(long heapBytes) {
    /** For the simulation, whose runs must not depend on the JVM. */
    public static final HeapBudget UNLIMITED = new HeapBudget(1L << 50);

    private static final long MIB = 1 << 20;

    /** What a member without data keeps alive. */
    private static final long IDLE_BYTES = 16 * MIB;

    /** Recent events, and the index of the table that is being written. */
    private static final long BUFFER_BYTES_MAX = 32 * MIB;

    /** What one request and a young generation need, however small the heap. */
    private static final long FREE_BYTES_MIN = 16 * MIB;

    private static final int LIMIT_PERCENT = 60;
    private static final int RESERVE_PERCENT = 12;
    private static final int WARNING_PERCENT = 80;
    private static final long ADVICE_STEP_BYTES = 64 * MIB;

    public static HeapBudget ofThisProcess() {
        return new HeapBudget(Runtime.getRuntime().maxMemory());
    }

    /** Beyond this, writes that add to the data are refused. */
    public long limitBytes() {
        return workingBytes(FREE_BYTES_MIN) / 100 * LIMIT_PERCENT;
    }

    public long reserveBytes() {
        return workingBytes(FREE_BYTES_MIN) / 100 * RESERVE_PERCENT;
    }

    public boolean isNearLimit(long dataBytes) {
        return dataBytes >= limitBytes() / 100 * WARNING_PERCENT;
    }

    /** The most data that a member tries to start with. It is above the limit, so that a store can be reduced. */
    public long startBytesMax() {
        return Math.max(heapBytes / 4, heapBytes - heapBytes / 8 - IDLE_BYTES);
    }

    /** What the program and these data leave for everything else. */
    public long workingBytes(long dataBytes) {
        return Math.max(heapBytes / 8, heapBytes - IDLE_BYTES - Math.min(BUFFER_BYTES_MAX, heapBytes / 16) - dataBytes);
    }

    /** A heap in which these data can grow by half before they reach the limit. */
    public static long advisedBytes(long dataBytes) {
        long bytes = dataBytes * 150 / LIMIT_PERCENT + IDLE_BYTES + BUFFER_BYTES_MAX + FREE_BYTES_MIN;
        return (bytes / ADVICE_STEP_BYTES + 1) * ADVICE_STEP_BYTES;
    }

    /** The same as an option of the JVM. */
    public static String advisedOption(long dataBytes) {
        return "-Xmx" + advisedBytes(dataBytes) / MIB + "m";
    }
}
