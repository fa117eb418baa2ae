package dev.akkad.base.heap;

import dev.akkad.base.ByteCounts;
import dev.akkad.base.HeapTooSmallException;
import dev.akkad.base.SizeLimits;

/**
 * How a member's heap is divided. Every fraction of the heap is in this class.
 *
 * <p>The <em>data</em> are what lasts: the index, the leases and the users. They may grow to their limit, and for the
 * sake of a delete into the reserve above it. What the program and the data leave is the <em>working heap</em>. A
 * quarter of that stays free for the garbage collector and for short-lived copies. The rest is the <em>pool</em>.
 *
 * <p>Each {@link Budget} has a minimum in the pool, and a headroom for the clients that hold little. No other budget
 * can take those. The rest of the pool is <em>shared</em>, and each budget may draw from it up to its maximum. The
 * maximums add up to far more than the pool, so that one kind of load alone can use most of it.
 *
 * <p>For example, a heap of 256 MiB is divided as follows, in MiB:
 *
 * <pre>
 *                              no data    data at the limit    and in the reserve
 *   program and buffers           32              32                   32
 *   data                           0             125                  150
 *   garbage collector             56              25                   19
 *   minimums and headrooms        19              19                   19
 *   shared                       149              56                   37
 *
 *   of which watches may take    101              45                   33
 *   or responses                 102              50                   37
 * </pre>
 */
public record HeapPlan(long heapBytes) {
    /** For the simulation, whose runs must not depend on the JVM. */
    public static final HeapPlan UNLIMITED = new HeapPlan(1L << 50);

    /** The heap is this many times the largest entry, which is copied on its way to the journal and the store. */
    public static final int HEAP_PER_ENTRY = 7;

    /** With a heap of this many times the largest request, all members can take such requests at the same time. */
    public static final int HEAP_PER_CONCURRENT_REQUEST = 16;

    /** A large request is in memory as its message and as its entry. */
    public static final int COPIES_OF_LARGE_REQUEST = 2;

    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;

    /** What a member without data keeps alive. */
    private static final long IDLE_BYTES = 16 * MIB;

    /** Recent events, and the index of the table that is being written. */
    private static final long BUFFER_BYTES_MAX = 32 * MIB;

    /** What one request and a young generation need, however small the heap. */
    private static final long FREE_BYTES_MIN = 16 * MIB;

    /** The limits of the log and of the other queues are made for a heap of at least this size, without data. */
    private static final long QUEUES_HEAP_BYTES_MIN = 256 * MIB;

    private static final int LIMIT_PERCENT = 60;
    private static final int RESERVE_PERCENT = 12;
    private static final int WARNING_PERCENT = 80;
    private static final int POOL_PERCENT = 75;
    private static final long ADVICE_STEP_BYTES = 64 * MIB;
    private static final int ADVICE_PERCENT = 150;

    /** Of the whole heap. It bounds responses while there are few data, and half of the working heap does later. */
    private static final int RESPONSES_PERCENT = 40;

    // The watchers' maximums are parts of the working heap. Each is far below the pool, which other calls need too.
    private static final int WATCHES_PERCENT = 45;
    private static final int EVENTS_PERCENT = 25;
    private static final int WATCH_RESPONSES_PERCENT = 15;

    /** It is above the maximum of watches, so that a little growth of the data ends none of them. */
    private static final int TOLERATED_WATCHES_PERCENT = 50;

    /** The minimums are counted in these parts of the working heap that full data leave. They add up to a sixth. */
    private static final int MINIMUM_PARTS = 144;

    public static HeapPlan ofThisProcess() {
        return new HeapPlan(Runtime.getRuntime().maxMemory());
    }

    // The data

    /** Beyond this, writes that add to the data are refused. */
    public long limitBytes() {
        return percent(LIMIT_PERCENT, workingBytes(FREE_BYTES_MIN));
    }

    public long reserveBytes() {
        return percent(RESERVE_PERCENT, workingBytes(FREE_BYTES_MIN));
    }

    /** The end of the reserve, which only small deletes get, so that a large one cannot block every way out. */
    public long smallDeletesReserveBytes() {
        return reserveBytes() / 8;
    }

    /** What deletes may take between two compactions, however far the data are beyond their limit. */
    public long deleteRoomBytesMin() {
        return reserveBytes() / 2;
    }

    /** Beyond the reserve, the data may grow by this while a compaction is due, before further entries wait for it. */
    public long urgentGrowthBytes() {
        return reserveBytes() / 2;
    }

    /** A standby repeats what its source has admitted into the reserve, and copies each compaction a little later. */
    public long standbyReserveBytes() {
        return reserveBytes() * 3 / 2;
    }

    /**
     * The room that a lease grant must leave, so that leaked leases stop no put. The more a client's leases take, the
     * sooner it is refused: at 85 % of the limit at the earliest, and at 95 % at the latest.
     */
    public long grantMarginBytes(long ownLeaseBytes) {
        return limitBytes() / 20 + Math.min(ownLeaseBytes, limitBytes() / 10);
    }

    /** Below this, no grant of a lease is refused. */
    public long grantableBytes() {
        return limitBytes() - grantMarginBytes(Long.MAX_VALUE);
    }

    public boolean isNearLimit(long dataBytes) {
        return dataBytes >= percent(WARNING_PERCENT, limitBytes());
    }

    /** The most data that a member tries to start with. It is above the limit, so that a store can be reduced. */
    public long startBytesMax() {
        return Math.max(heapBytes / 4, heapBytes - heapBytes / 8 - IDLE_BYTES);
    }

    // The pool

    /** What the program and these data leave for everything else. */
    public long workingBytes(long dataBytes) {
        return Math.max(heapBytes / 8, heapBytes - IDLE_BYTES - bufferBytes() - dataBytes);
    }

    public long poolBytes(long dataBytes) {
        return percent(POOL_PERCENT, workingBytes(dataBytes));
    }

    /** What the budget gets whatever the others hold. It shrinks only if the data are beyond their reserve. */
    public long minimumBytes(Budget budget, long dataBytes) {
        int parts = switch (budget) {
            case LARGE_REQUESTS -> 0;
            case DELETES, LOGINS, ARRIVING, WRITES, WAITERS, EVENTS, WATCH_RESPONSES, SNAPSHOTS -> 1;
            case KEEP_ALIVES, WATCHES, LOG -> 2;
            case CONNECTIONS, CALLS -> 3;
            case RESPONSES -> 4;
        };
        return workingBytes(Math.max(dataBytes, limitBytes() + reserveBytes())) / MINIMUM_PARTS * parts;
    }

    /** What a full budget still has for clients that hold far less than another. */
    public long headroomBytes(Budget budget, long dataBytes) {
        return minimumBytes(budget, dataBytes) / 2;
    }

    public long sharedBytes(long dataBytes) {
        long shared = poolBytes(dataBytes);
        for (Budget budget : Budget.ALL) {
            shared -= minimumBytes(budget, dataBytes) + headroomBytes(budget, dataBytes);
        }
        return shared;
    }

    /** What the budget may hold while the others are empty, if the pool has so much. */
    public long maximumBytes(Budget budget, long dataBytes) {
        long working = workingBytes(dataBytes);
        double share = queueShare(dataBytes);
        return switch (budget) {
            case CONNECTIONS, CALLS, KEEP_ALIVES, DELETES, LOGINS, WAITERS, SNAPSHOTS, LOG -> poolBytes(dataBytes);
            case ARRIVING -> Math.max(SizeLimits.ENTRY_BYTES_MIN, queueBytes(queuesHeapBytes() / 3, dataBytes));
            case LARGE_REQUESTS -> COPIES_OF_LARGE_REQUEST * largeRequestsBytes();
            // They shrink faster than other queues, because the leader holds the writes of all members.
            case WRITES ->
                Math.max(SizeLimits.ENTRY_BYTES_MIN, Math.round((double) queuesHeapBytes() / 2 * share * share));
            case RESPONSES -> Math.min(percent(RESPONSES_PERCENT, heapBytes), working / 2);
            case WATCHES -> percent(WATCHES_PERCENT, working);
            case EVENTS -> percent(EVENTS_PERCENT, working);
            case WATCH_RESPONSES -> percent(WATCH_RESPONSES_PERCENT, working);
        };
    }

    /** When the data grow, open watches may exceed their maximum up to this before any is ended. */
    public long toleratedWatchBytes(long dataBytes) {
        return percent(TOLERATED_WATCHES_PERCENT, workingBytes(dataBytes));
    }

    /** When clients hold more than the whole pool, they are cut back to this, so that it does not recur at once. */
    public long reclaimedPoolBytes(long dataBytes) {
        return poolBytes(dataBytes) / 8 * 7;
    }

    /**
     * What is reclaimed stays in memory until its owner has ended. So new calls may replace others only so
     * fast.
     */
    public long reclaimedBytesPerSecond(long dataBytes) {
        return poolBytes(dataBytes) / 16;
    }

    /** The largest request that all members can take at the same time. */
    public long concurrentRequestBytes() {
        return Math.max(SizeLimits.ENTRY_BYTES_MIN, heapBytes / HEAP_PER_CONCURRENT_REQUEST);
    }

    /** Two such requests. A follower can queue them all for its leader. */
    private long largeRequestsBytes() {
        long queuedMax = (long) SizeLimits.REQUEST_BYTES_MAX * HEAP_PER_ENTRY / HEAP_PER_CONCURRENT_REQUEST;
        return 2 * (Math.min(queuedMax, concurrentRequestBytes()) + SizeLimits.MESSAGE_OVERHEAD_BYTES);
    }

    /** Beyond this, the tokens of {@link Budget#LOGINS} that were used least recently expire early. */
    public long tokenBytes(long dataBytes) {
        return workingBytes(dataBytes) / 8;
    }

    // Queues between the client port and the store

    /** The size of the log in memory at which it is trimmed, before {@link #queueBytes} shrinks it. */
    public long logBytes() {
        return queuesHeapBytes() / 16;
    }

    /**
     * The limit of a queue while so much of the working heap is taken. It shrinks faster than the free heap, because
     * the copies between the queues do not shrink.
     */
    public long queueBytes(long fullBytes, long takenBytes) {
        double share = queueShare(takenBytes);
        return Math.round((double) fullBytes * share * Math.sqrt(share));
    }

    private double queueShare(long takenBytes) {
        return (double) workingBytes(takenBytes) / (double) new HeapPlan(queuesHeapBytes()).workingBytes(0);
    }

    private long queuesHeapBytes() {
        return Math.max(QUEUES_HEAP_BYTES_MIN, heapBytes);
    }

    public SizeLimits sizes() {
        return SizeLimits.nearest(heapBytes / HEAP_PER_ENTRY);
    }

    /** The appends that one follower has not acknowledged. A follower that pauses leaves them on the heap. */
    public long inflightBytes() {
        return heapBytes / 16;
    }

    /** The chunks of a snapshot that one follower has not acknowledged. */
    public long snapshotWindowBytes(long takenBytes) {
        return workingBytes(takenBytes) / 12;
    }

    /**
     * How many removals of a compaction may wait for the store. Each takes about 100 bytes, and two writes may wait.
     */
    public long pendingRemovals(long takenBytes) {
        return workingBytes(takenBytes) / (2 * KIB);
    }

    // Counts that apply in addition

    /** How many logins may wait for bcrypt, including those whose clients have gone. */
    public long waitingLogins() {
        return heapBytes / (64 * KIB);
    }

    /** How many TLS handshakes may run at once. Each is allowed several times what one of the JDK holds. */
    public long handshakes() {
        return heapBytes / (128 * KIB);
    }

    // Buffers

    private long bufferBytes() {
        return Math.min(BUFFER_BYTES_MAX, heapBytes / 16);
    }

    /** The keys and values of the recent revisions. Their objects may take as much, and their encodings too. */
    public long recentEventBytes() {
        return heapBytes / 64;
    }

    /** The index entries of removed records, beyond which their tables are copied. */
    public long garbageSlotBytes() {
        return heapBytes / 32;
    }

    /** The memtable of the Java LevelDB driver. That of the native one is outside the heap. */
    public long memtableBytes() {
        return heapBytes / 32;
    }

    // A start or a restore, when no client is served

    /** A start reads the open table at once. */
    public long tableBytes() {
        return heapBytes / 8;
    }

    /** A journal that replays more than this was probably written with a larger heap. */
    public long replayWarningBytes() {
        return heapBytes / 2;
    }

    /** What a restore may use to check the history of a snapshot. */
    public long historyCheckBytes() {
        return heapBytes / 3;
    }

    // Advice

    /** A heap in which these data can grow by half before they reach the limit. */
    public static long advisedBytes(long dataBytes) {
        long bytes = dataBytes * ADVICE_PERCENT / LIMIT_PERCENT + IDLE_BYTES + BUFFER_BYTES_MAX + FREE_BYTES_MIN;
        return (bytes / ADVICE_STEP_BYTES + 1) * ADVICE_STEP_BYTES;
    }

    /** The same as an option of the JVM. */
    public static String advisedOption(long dataBytes) {
        return "-Xmx" + advisedBytes(dataBytes) / MIB + "m";
    }

    /**
     * @param leastBytes what the data certainly take
     * @param dataBytes an estimate, which errs upwards
     */
    public static HeapTooSmallException tooSmall(long leastBytes, long dataBytes) {
        return new HeapTooSmallException(
                leastBytes,
                ", which take about " + ByteCounts.text(dataBytes) + " of it; start with " + advisedOption(dataBytes)
                        + " in AKKAD_JAVA_OPTS");
    }

    private static long percent(int percent, long bytes) {
        return bytes / 100 * percent;
    }
}
