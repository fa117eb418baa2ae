package dev.akkad.base.heap;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a member holds for its clients, by {@link Budget}, within the limits of its {@link HeapPlan}. Thread-safe.
 *
 * <p>A budget's limit is its minimum, and what the other budgets leave of the shared part, up to its maximum. Asking
 * for room and counting the bytes are two steps without a lock, so each thread may exceed a limit by one request.
 */
public final class HeapPool {
    /** For what is bounded elsewhere. */
    public static final HeapPool UNLIMITED = new HeapPool(HeapPlan.UNLIMITED);

    /** A budget counts as full from this part of its limit on, because it refuses before the last byte is taken. */
    private static final double FULL = 0.9;

    /** These pass quickly into the log and out of it. */
    private static final Set<Budget> WRITE_PATH =
            EnumSet.of(Budget.ARRIVING, Budget.LARGE_REQUESTS, Budget.WRITES, Budget.LOG);

    /** These last for as long as their clients like. */
    private static final Set<Budget> LASTING = EnumSet.of(
            Budget.CONNECTIONS,
            Budget.CALLS,
            Budget.KEEP_ALIVES,
            Budget.DELETES,
            Budget.LOGINS,
            Budget.WAITERS,
            Budget.WATCHES,
            Budget.SNAPSHOTS);

    private static final Set<Budget> ALL = EnumSet.allOf(Budget.class);
    private static final Set<Budget> BESIDE_WRITE_PATH = EnumSet.complementOf(EnumSet.copyOf(WRITE_PATH));

    final Reclaimer reclaimer = new Reclaimer(this);

    private final HeapPlan plan;
    private final Tally held = new Tally();
    private final Holder own = new Holder(this, new Client(""), "");

    /** How many responses hold each large value. Guarded by itself. */
    private final IdentityHashMap<byte[], Integer> sharers = new IdentityHashMap<>();

    private final WatchMemory watches = new WatchMemory(this);

    /** The plan's figures for data within their reserve, which is the usual case on the path of each call. */
    private final Shares usual;

    private volatile LongSupplier dataBytes = () -> 0;
    private volatile LongSupplier reservedBytes = () -> 0;
    private volatile LongSupplier logBytes = () -> 0;
    private volatile long responseBytesMax = Long.MAX_VALUE;

    /** The minimums for some amount of data, and all that they and the headrooms set aside. */
    private static final class Shares {
        final long dataBytesMax;
        final long[] minimums;
        final long setAsideBytes;

        Shares(HeapPlan plan, long dataBytes) {
            this.dataBytesMax = dataBytes;
            this.minimums = Budget.ALL.stream()
                    .mapToLong(budget -> plan.minimumBytes(budget, dataBytes))
                    .toArray();
            this.setAsideBytes = plan.poolBytes(dataBytes) - plan.sharedBytes(dataBytes);
        }
    }

    public HeapPool(HeapPlan plan) {
        this.plan = plan;
        this.usual = new Shares(plan, plan.limitBytes() + plan.reserveBytes());
    }

    public HeapPlan plan() {
        return plan;
    }

    /** Call with the account of each state machine that is opened. @param reserved the part that is not in use yet */
    public void followData(LongSupplier data, LongSupplier reserved) {
        dataBytes = data;
        reservedBytes = reserved;
    }

    /** Sets what {@link Budget#LOG} holds. */
    public void followLog(LongSupplier bytes) {
        logBytes = bytes;
    }

    /** What the data take, or 0 until a store is open. */
    public long dataBytes() {
        return dataBytes.getAsLong();
    }

    public long reservedBytes() {
        return reservedBytes.getAsLong();
    }

    public WatchMemory watches() {
        return watches;
    }

    /** Opens the holder of a connection. Connections with the same {@code client} name count as one client. */
    public Holder connect(String client, String address) {
        return reclaimer.add(client, address);
    }

    /** For a request of the member itself. It lasts until {@link Reservation#letGo}. */
    public Reservation reserve() {
        return new Reservation(own, null);
    }

    /** Sets a limit below the plan's, for a simulation, whose plan has none. */
    public void limitResponses(long bytes) {
        responseBytesMax = bytes;
    }

    /** Each sharer has added the whole value, so all but the first are taken off again. */
    void addSharers(byte[] value, int change) {
        synchronized (sharers) {
            int before = sharers.getOrDefault(value, 0);
            if (before + change == 0) {
                sharers.remove(value);
            } else {
                sharers.put(value, before + change);
                held.add(Budget.RESPONSES, before == 0 ? 0 : (long) -change * value.length);
            }
        }
    }

    /** Whether a further response holds this array at no cost. */
    public boolean isShared(byte[] value) {
        synchronized (sharers) {
            return sharers.containsKey(value);
        }
    }

    public long heldBytes(Budget budget) {
        return budget == Budget.LOG ? logBytes.getAsLong() : held.of(budget);
    }

    /** Counts what no call holds, such as the events that watchers share. A negative change gives back. */
    public void add(Budget budget, long change) {
        held.add(budget, change);
    }

    /** What the budget may hold now, without its headroom. */
    public long limitBytes(Budget budget) {
        long data = dataBytes();
        return Math.min(plan.maximumBytes(budget, data), poolLeftFor(budget, data));
    }

    private long poolLeftFor(Budget budget, long data) {
        Shares shares = data <= usual.dataBytesMax ? usual : new Shares(plan, data);
        long shared = plan.poolBytes(data) - shares.setAsideBytes;
        for (Budget other : Budget.ALL) {
            if (other != budget && !overlaps(budget, other)) {
                shared -= Math.max(0, heldBytes(other) - shares.minimums[other.ordinal()]);
            }
        }
        return shares.minimums[budget.ordinal()] + Math.max(0, shared);
    }

    /** A write's entry is in the log while it waits. The log's own limit weighs the two together. */
    private static boolean overlaps(Budget budget, Budget other) {
        return other == Budget.LOG && (budget == Budget.WRITES || budget == Budget.LARGE_REQUESTS);
    }

    /** Whether less than half of the budget's minimum is taken. */
    public boolean isMostlyFree(Budget budget) {
        return heldBytes(budget) < plan.minimumBytes(budget, dataBytes()) / 2;
    }

    long headroomBytes(Budget budget) {
        return plan.headroomBytes(budget, dataBytes());
    }

    /** The budgets from which reclaiming raises the room of this one. */
    Set<Budget> rivalsOf(Budget budget) {
        long data = dataBytes();
        Set<Budget> rivals = EnumSet.of(budget);
        if (poolLeftFor(budget, data) < plan.maximumBytes(budget, data)) {
            // A write stays until it is applied, whatever happens to its call.
            Budget.ALL.stream()
                    .filter(other -> other != Budget.WRITES && drawsFromShared(other))
                    .forEach(rivals::add);
        }
        return rivals;
    }

    private boolean drawsFromShared(Budget budget) {
        return heldBytes(budget) > plan.minimumBytes(budget, dataBytes());
    }

    /**
     * Whether the budget has room for so much more of what no connection holds. It may use the headroom, because a call
     * was admitted for it. To make room, reservations may be reclaimed.
     */
    public boolean hasRoom(Budget budget, long bytes) {
        return hasRoom(budget, bytes, null);
    }

    boolean hasRoom(Budget budget, long bytes, @Nullable Holder asker) {
        long held = heldBytes(budget);
        if (budget == Budget.RESPONSES && bytes > responseBytesMax - held) {
            return false;
        }
        // The usual case reads no other budget's counter, which other processors keep changing.
        boolean isWithinMinimum = bytes <= usual.minimums[budget.ordinal()] - held;
        return isWithinMinimum || bytes <= limitBytes(budget) - held || reclaimer.makeRoom(budget, bytes, asker);
    }

    /** What a burst of writes has taken from the room of this budget, and will soon give back. */
    long takenByWrites(Budget budget) {
        long data = dataBytes();
        long lacking = plan.maximumBytes(budget, data) - limitBytes(budget);
        long taken = WRITE_PATH.stream()
                .filter(other -> other != budget && !overlaps(budget, other))
                .mapToLong(other -> Math.max(0, heldBytes(other) - plan.minimumBytes(other, data)))
                .sum();
        return Math.min(lacking, taken);
    }

    /** Call when something has grown that cannot be refused, such as the data. Clients then give way to it. */
    public void reclaimExcess() {
        long data = dataBytes();
        if (held.of(Budget.WATCHES) > plan.toleratedWatchBytes(data)) {
            long maximum = plan.maximumBytes(Budget.WATCHES, data);
            reclaimer.reclaimAny(EnumSet.of(Budget.WATCHES), () -> false, () -> held.of(Budget.WATCHES) <= maximum);
        }
        long poolBytes = plan.poolBytes(data);
        long bytesMax = plan.reclaimedPoolBytes(data);
        if (totalBytes() > poolBytes) {
            reclaimer.reclaimStalled(ALL, any -> true, () -> totalBytes() <= bytesMax);
        }
        if (held.of(LASTING) > poolBytes) {
            reclaimer.reclaimAny(
                    LASTING,
                    () -> held.of(Budget.SNAPSHOTS) > held.of(LASTING) / 2,
                    () -> held.of(LASTING) <= bytesMax);
        }
    }

    private long totalBytes() {
        return held.of(ALL) + logBytes.getAsLong();
    }

    /** Call after the connections' {@link Holder#onSecond}. */
    public void onSecond() {
        reclaimer.onSecond();
        reclaimExcess();
    }

    /** The limit of a queue between the client port and the store, which shrinks as the heap fills. */
    public long scaled(long fullBytes) {
        return plan.queueBytes(fullBytes, takenBytes());
    }

    /** What the data and the clients take from the working heap of such queues. */
    public long takenBytes() {
        return dataBytes() + held.of(BESIDE_WRITE_PATH);
    }

    /** How often the budget had no room for a request. */
    public long refusals(Budget budget) {
        return reclaimer.refusals.of(budget);
    }

    /** How many calls and connections were ended that held most in this budget. */
    public long reclaims(Budget budget) {
        return reclaimer.reclaims.of(budget);
    }

    /** The largest of the budgets that are full. It takes constant time. */
    public Optional<Budget> fullBudget() {
        return Budget.ALL.stream()
                .filter(budget -> budget != Budget.LOG && drawsFromShared(budget))
                .filter(budget -> (double) heldBytes(budget) >= FULL * (double) limitBytes(budget))
                .max(Comparator.comparingLong(this::heldBytes));
    }

    /** A sentence on what the budget holds, and for whom. It visits every connection. */
    public String describe(Budget budget) {
        return reclaimer.describe(budget);
    }
}
