package dev.akkad.member;

import dev.akkad.base.HeapBudget;
import dev.akkad.machine.heap.HeapAccount;
import org.jspecify.annotations.Nullable;

/** Divides what the data leave of this member's heap among queues, responses and watches. Thread-safe. */
public final class MemberHeap {
    /** The limits of the queues are made for a heap of at least this size, without data. */
    private static final long QUEUES_HEAP_BYTES_MIN = 256L << 20;

    private final HeapBudget budget;
    private final ArrivingRequests arriving;
    private final double fullWorkingBytes;
    private final WatchMemory watches = new WatchMemory(this::workingBytes);
    private volatile @Nullable HeapAccount account;

    public MemberHeap(HeapBudget budget) {
        this.budget = budget;
        long fullBytes = Math.max(QUEUES_HEAP_BYTES_MIN, budget.heapBytes());
        this.fullWorkingBytes = (double) new HeapBudget(fullBytes).workingBytes(0);
        this.arriving = new ArrivingRequests(() -> scaled(fullBytes / 3));
    }

    /** Call with the account of each machine that is opened. */
    public void follow(HeapAccount current) {
        account = current;
    }

    public HeapBudget budget() {
        return budget;
    }

    /** See {@link HeapAccount#bytes}; 0 until a store is open. */
    public long dataBytes() {
        HeapAccount current = account;
        return current == null ? 0 : current.bytes();
    }

    public long reservedBytes() {
        HeapAccount current = account;
        return current == null ? 0 : current.reservedBytes();
    }

    public WatchMemory watches() {
        return watches;
    }

    public ArrivingRequests arriving() {
        return arriving;
    }

    private long workingBytes() {
        return budget.workingBytes(dataBytes());
    }

    /** What neither the data nor the open watches take. */
    public long freeBytes() {
        return budget.workingBytes(dataBytes() + watches.watcherBytes());
    }

    /**
     * The limit of a queue. It shrinks faster than the free heap, because the copies between the queues do not shrink.
     */
    public long scaled(long limit) {
        double share = freeShare();
        return Math.round((double) limit * share * Math.sqrt(share));
    }

    /** The same for unanswered writes, and faster still: the leader holds those of all members. */
    public long scaledForWrites(long limit) {
        double share = freeShare();
        return Math.round((double) limit * share * share);
    }

    private double freeShare() {
        return (double) freeBytes() / fullWorkingBytes;
    }
}
