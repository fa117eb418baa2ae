package dev.akkad.api.call;

import dev.akkad.base.SizeLimits;
import dev.akkad.heap.Budget;
import dev.akkad.heap.HeapPlan;
import dev.akkad.heap.Holding;

/** Counts the message of a call in its holding, from its first bytes on. On the call's event loop. */
public final class RequestMemory {
    /** A message up to this size is part of what every call counts. */
    static final int COVERED_BYTES = 512;

    /** A message up to this size counts with the calls, so that large ones do not crowd out the usual ones. */
    static final int SMALL_BYTES = 4 << 10;

    private final Holding holding;
    private final HeapPlan plan;
    private final Budget ofSmall;
    private long smallBytes;

    public RequestMemory(Holding holding, HeapPlan plan, CallPolicy policy) {
        this.holding = holding;
        this.plan = plan;
        this.ofSmall = policy.isOpenEnded() ? Budget.CALLS : policy.budget();
    }

    public Holding holding() {
        return holding;
    }

    /** Returns false if there is no room for a message of this size. */
    public boolean growTo(long bytes) {
        if (bytes <= Math.max(COVERED_BYTES, smallBytes)) {
            return true;
        }
        if (bytes <= SMALL_BYTES) {
            boolean hasRoom = holding.take(ofSmall, bytes - smallBytes);
            smallBytes = hasRoom ? bytes : smallBytes;
            return hasRoom;
        }
        return growTo(Budget.ARRIVING, Math.min(bytes, SizeLimits.ENTRY_BYTES_MIN))
                && (bytes <= SizeLimits.ENTRY_BYTES_MIN || growTo(Budget.LARGE_REQUESTS, largeBytes(bytes)));
    }

    /** One that exceeds the whole budget fits while it is alone. Its own limit is checked elsewhere. */
    private long largeBytes(long bytes) {
        return Math.min(HeapPlan.COPIES_OF_LARGE_REQUEST * bytes, plan.maximumBytes(Budget.LARGE_REQUESTS, 0));
    }

    private boolean growTo(Budget budget, long bytes) {
        long more = bytes - holding.bytes(budget);
        return more <= 0 || holding.take(budget, more);
    }

    /**
     * The message is whole. A small one counts on, because it is kept for the log of slow requests, and so does a large
     * one, because it is copied on its way to the store.
     */
    public void onArrived() {
        holding.set(Budget.ARRIVING, 0);
    }

    /** Call when the call has ended, or a stream's message has been handled. */
    public void giveBack() {
        onArrived();
        holding.set(Budget.LARGE_REQUESTS, 0);
        holding.add(ofSmall, -smallBytes);
        smallBytes = 0;
    }
}
