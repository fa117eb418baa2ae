package dev.akkad.api.call;

import dev.akkad.base.SizeLimits;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.request.EtcdError;
import org.jspecify.annotations.Nullable;

/** Counts a message in its call's reservation: its bytes from the first on, and its objects. On the call's loop. */
final class RequestMemory {
    /** A message up to this size is part of what every call counts, and so are objects of twice that. */
    static final int COVERED_BYTES = 512;

    /** A message up to this size counts with the calls, so that large ones do not crowd out the usual ones. */
    static final int SMALL_BYTES = 4 << 10;

    private final Reservation reservation;
    private final Budget ofCall;
    private long smallBytes;
    private long objectBytes;

    RequestMemory(Reservation reservation, CallPolicy policy) {
        this.reservation = reservation;
        this.ofCall = policy.isOpenEnded() ? Budget.CALLS : policy.budget();
    }

    /** Returns false if there is no room for a message of this size. */
    boolean growTo(long bytes) {
        if (bytes <= Math.max(COVERED_BYTES, smallBytes)) {
            return true;
        }
        if (bytes <= SMALL_BYTES) {
            boolean hasRoom = reservation.take(ofCall, bytes - smallBytes);
            smallBytes = hasRoom ? bytes : smallBytes;
            return hasRoom;
        }
        // One that exceeds the whole budget fits while it is alone. Its own limit is checked elsewhere.
        long largeBytes = Math.min(HeapPlan.COPIES_OF_LARGE_REQUEST * bytes, largeBytesMax());
        return growTo(Budget.ARRIVING, Math.min(bytes, SizeLimits.ENTRY_BYTES_MIN))
                && (bytes <= SizeLimits.ENTRY_BYTES_MIN || growTo(Budget.LARGE_REQUESTS, largeBytes));
    }

    /** Pays for objects that are about to be parsed. Returns why they must not be, or null. */
    @Nullable
    EtcdError build(long bytes) {
        if (bytes > largeBytesMax()) {
            return EtcdError.REQUEST_TOO_LARGE;
        }
        if (bytes > SizeLimits.ENTRY_BYTES_MIN) {
            long total = Math.min(largeBytesMax(), bytes + reservation.bytes(Budget.LARGE_REQUESTS));
            return growTo(Budget.LARGE_REQUESTS, total) ? null : EtcdError.TOO_MANY_REQUESTS;
        }
        if (bytes > 2 * COVERED_BYTES) {
            if (!reservation.take(ofCall, bytes)) {
                return EtcdError.TOO_MANY_REQUESTS;
            }
            objectBytes += bytes;
        }
        return null;
    }

    private long largeBytesMax() {
        return reservation.pool().plan().maximumBytes(Budget.LARGE_REQUESTS, 0);
    }

    private boolean growTo(Budget budget, long bytes) {
        long more = bytes - reservation.bytes(budget);
        return more <= 0 || reservation.take(budget, more);
    }

    /** Call when the message and its objects are no longer held. */
    void giveBack() {
        reservation.set(Budget.ARRIVING, 0);
        reservation.set(Budget.LARGE_REQUESTS, 0);
        reservation.add(ofCall, -smallBytes - objectBytes);
        smallBytes = 0;
        objectBytes = 0;
    }
}
