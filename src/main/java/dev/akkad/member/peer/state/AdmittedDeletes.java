package dev.akkad.member.peer.state;

import java.util.ArrayDeque;
import java.util.Deque;

/** The bytes of the deletes that this member has admitted lately, which no disk may show yet. Thread-safe. */
final class AdmittedDeletes {
    /** By then a proposal has been applied or lost. */
    private static final long IN_FLIGHT_MILLIS = 10_000;

    /** Deletes within this time share a slot, which bounds the slots at any rate of deletes. */
    private static final long SLOT_MILLIS = 250;

    private static final class Slot {
        final long beganMillis;
        long lastMillis;
        long admittedBytes;
        long unappliedBytes;

        Slot(long beganMillis) {
            this.beganMillis = beganMillis;
            this.lastMillis = beganMillis;
        }
    }

    private final Deque<Slot> slots = new ArrayDeque<>();

    /** Returns what to run once, when the delete is applied. */
    synchronized Runnable add(long bytes, long nowMillis) {
        slots.removeIf(slot -> nowMillis - slot.lastMillis > PeerReports.CURRENT_MILLIS + IN_FLIGHT_MILLIS);
        if (slots.isEmpty() || nowMillis - slots.getLast().beganMillis >= SLOT_MILLIS) {
            slots.add(new Slot(nowMillis));
        }
        Slot slot = slots.getLast();
        slot.lastMillis = Math.max(slot.lastMillis, nowMillis);
        slot.admittedBytes += bytes;
        slot.unappliedBytes += bytes;
        return () -> release(slot, bytes);
    }

    private synchronized void release(Slot slot, long bytes) {
        slot.unappliedBytes -= bytes;
    }

    /** What a figure of free space from this time does not include. */
    synchronized long unknownAt(long millis) {
        long bytes = 0;
        for (Slot slot : slots) {
            if (slot.lastMillis > millis) {
                bytes += slot.admittedBytes;
            } else if (slot.lastMillis > millis - IN_FLIGHT_MILLIS) {
                bytes += slot.unappliedBytes;
            }
        }
        return bytes;
    }
}
