package dev.akkad.base.heap;

import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one call holds of the pool, or one connection for itself. Thread-safe.
 *
 * <p>It grows before memory is taken. All is released once: when it is {@linkplain #close closed} because its client is
 * done, and the member has {@linkplain #letGo let go} of the call's last request. Later changes count for nothing.
 */
public final class Reservation implements AutoCloseable {
    /** A client that has neither read nor sent for so long gives way to others. */
    public static final int STALL_SECONDS = 5;

    /** No client gets longer, and only after so long does it give way to a client that holds far more. */
    public static final int STALL_SECONDS_MAX = 60;

    /** A response that its client does not read for so long is dropped, even if nobody needs its memory. */
    public static final int DOWNLOAD_PATIENCE_SECONDS = 300;

    /** The call or connection. */
    public interface Owner {
        long NOT_WAITING = -1;

        /**
         * While the member waits for the client, this is a number that changes whenever the client advances. Otherwise
         * it is {@link #NOT_WAITING}. It is asked in {@link Holder#onSecond}.
         */
        long progress();

        /** After how many seconds without progress the client has stalled. It is asked there too. */
        default int stallSeconds() {
            return STALL_SECONDS;
        }

        /** Called there too, after each second in which the client has not advanced. */
        default void onStalled(int seconds) {}

        /** Whether a large value is sent as it lies in memory, so that its callers can share it. */
        default boolean sharesValues() {
            return false;
        }

        /** Whether it may be ended for another client although it is not stalled. Asked on any thread. */
        boolean isInterruptible();

        /** Its reservation was closed, so it must end with an error. Called on any thread. */
        void onReclaimed(Budget largest, Reason reason);
    }

    /** Why a reservation is reclaimed. */
    public enum Reason {
        STALLED("its client has stalled"),
        HOLDS_MOST("its client holds the most");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    final Holder holder;

    /** Null for the member's own requests, which are never reclaimed. */
    private volatile @Nullable Owner owner;

    // Guarded by the holder.
    @Nullable
    Reservation older;

    @Nullable
    Reservation newer;

    // Guarded by this.
    private final long[] bytes = new long[Budget.ALL.size()];
    private Map<byte[], Integer> shared = Map.of();
    private int requests;
    private boolean isClosed;

    // Written in onSecond only.
    private long progress = Owner.NOT_WAITING;
    private volatile int silentSeconds;
    private volatile boolean isStalled;

    Reservation(Holder holder, @Nullable Owner owner) {
        this.holder = holder;
        this.owner = owner;
        this.isClosed = owner == null;
        this.requests = owner == null ? 1 : 0;
    }

    /** For the member's own streams, which are bounded by the calls that open them. It always has room. */
    public static Reservation unlimited() {
        return HeapPool.UNLIMITED.reserve();
    }

    public HeapPool pool() {
        return holder.pool;
    }

    /** For a plain request that turns out to be a call. */
    public void passTo(Owner next) {
        owner = next;
    }

    Owner owner() {
        return Objects.requireNonNull(owner);
    }

    public boolean sharesValues() {
        Owner known = owner;
        return known != null && known.sharesValues();
    }

    /**
     * For work of the member that outlasts a client that gives up. Call {@link #letGo} on the result, which is this
     * reservation, or one of the member's own if this one is released already.
     */
    public synchronized Reservation keep() {
        if (isReleased()) {
            return holder.pool.reserve();
        }
        requests++;
        return this;
    }

    public synchronized void letGo() {
        if (requests == 1 && isClosed) {
            releaseAll();
        }
        requests--;
    }

    public synchronized boolean isKept() {
        return requests > 0;
    }

    private synchronized boolean isReleased() {
        return isClosed && requests == 0;
    }

    private synchronized void releaseAll() {
        shared.forEach((value, times) -> {
            holder.pool.addSharers(value, -1);
            add(Budget.RESPONSES, -value.length);
        });
        shared = Map.of();
        for (int i = 0; i < bytes.length; i++) {
            add(Budget.ALL.get(i), -bytes[i]);
        }
    }

    /** Counts a value of a response. The pool counts it once, however many reservations hold this very array. */
    public synchronized void share(byte[] value) {
        if (!isReleased()) {
            shared = shared.isEmpty() ? new IdentityHashMap<>(2) : shared;
            if (shared.merge(value, 1, Integer::sum) == 1) {
                add(Budget.RESPONSES, value.length);
                holder.pool.addSharers(value, 1);
            }
        }
    }

    public synchronized void unshare(byte[] value) {
        if (shared.containsKey(value)
                && shared.compute(value, (same, times) -> times == 1 ? null : times - 1) == null) {
            holder.pool.addSharers(value, -1);
            add(Budget.RESPONSES, -value.length);
        }
    }

    /** Whether the budget has room for so much more. To make room, other reservations may be reclaimed. */
    public boolean hasRoom(Budget budget, long more) {
        return !isReleased() && holder.pool.hasRoom(budget, more, holder);
    }

    /** Returns false, and takes nothing, if there is no room. */
    public boolean take(Budget budget, long more) {
        boolean hasRoom = hasRoom(budget, more);
        if (hasRoom) {
            add(budget, more);
        }
        return hasRoom;
    }

    /** Counts what is in memory already, even beyond the limit. A negative change gives bytes back. */
    public synchronized void add(Budget budget, long change) {
        if (change != 0 && !isReleased()) {
            bytes[budget.ordinal()] += change;
            holder.add(budget, change);
        }
    }

    /** Like {@link #add}, for the total in that budget. */
    public synchronized void set(Budget budget, long total) {
        add(budget, total - bytes[budget.ordinal()]);
    }

    public synchronized long bytes(Budget budget) {
        return bytes[budget.ordinal()];
    }

    synchronized long bytes(Set<Budget> budgets) {
        return budgets.stream().mapToLong(this::bytes).sum();
    }

    public synchronized Budget largestBudget() {
        return Collections.max(Budget.ALL, Comparator.comparingLong(this::bytes));
    }

    public boolean isStalled() {
        return isStalled;
    }

    boolean isStalledForLong() {
        return silentSeconds >= STALL_SECONDS_MAX;
    }

    public synchronized boolean isClosed() {
        return isClosed;
    }

    void onSecond() {
        long before = progress;
        progress = owner().progress();
        int seconds = progress == Owner.NOT_WAITING || progress != before ? 0 : silentSeconds + 1;
        silentSeconds = seconds;
        boolean isStalledNow = seconds >= STALL_SECONDS && seconds >= owner().stallSeconds();
        if (isStalled != isStalledNow) {
            isStalled = isStalledNow;
            holder.pool.reclaimer.onStallChanged(this);
        }
        if (seconds > 0) {
            owner().onStalled(seconds);
        }
    }

    @Override
    public void close() {
        closeIfOpen();
    }

    /** Returns whether it was open. */
    boolean closeIfOpen() {
        synchronized (this) {
            if (isClosed) {
                return false;
            }
            if (requests == 0) {
                releaseAll();
            }
            isClosed = true;
        }
        holder.unlink(this);
        if (isStalled()) {
            holder.pool.reclaimer.onStallChanged(this);
        }
        return true;
    }
}
