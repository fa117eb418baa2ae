package dev.akkad.base.heap;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The three budgets of a member's watchers. Thread-safe.
 *
 * <ul>
 *   <li>{@link Budget#WATCHES}: further watches are refused.
 *   <li>{@link Budget#EVENTS}: first each stream queues little, and then watchers that are behind wait.
 *   <li>{@link Budget#WATCH_RESPONSES}: further long responses wait.
 * </ul>
 *
 * <p>While anything waits, streams whose clients do not read are ended.
 */
public final class WatchMemory {
    /** A stream with its call and its session actor. */
    public static final int STREAM_BYTES = 6 << 10;

    /** What each stream may queue however little memory is left. */
    public static final int QUEUED_BYTES_MIN = 32 << 10;

    private static final int WATCHER_BYTES = 800;
    private static final int REFUSAL_BYTES = 600;
    private static final int REQUEST_BYTES = 100;

    private final HeapPool pool;
    private final AtomicLong recentBytes = new AtomicLong();

    WatchMemory(HeapPool pool) {
        this.pool = pool;
    }

    /** For the member's own watches, which are bounded by the calls that open them. */
    public static Share unlimited() {
        return HeapPool.UNLIMITED.watches().of(Reservation.unlimited());
    }

    /** @param reservation that of the stream's call */
    public Share of(Reservation reservation) {
        return new Share(reservation);
    }

    public long heldBytes() {
        return pool.heldBytes(Budget.WATCHES)
                + pool.heldBytes(Budget.EVENTS)
                + pool.heldBytes(Budget.WATCH_RESPONSES)
                + recentBytes.get();
    }

    /** Sets what the hub keeps for sessions that have yet to read it. That is a buffer of the plan, beside the pool. */
    public void countRecent(long bytes) {
        recentBytes.setRelease(bytes);
    }

    public boolean hasRoomForHistory() {
        long bytes = pool.heldBytes(Budget.EVENTS);
        return bytes <= QUEUED_BYTES_MIN || bytes <= pool.limitBytes(Budget.EVENTS);
    }

    /** What one stream holds. Once its reservation is closed, changes count for nothing. */
    public final class Share {
        private final Reservation reservation;
        /** The events that it holds, as if no other stream did. */
        private final AtomicLong sharedBytes = new AtomicLong();

        private boolean isClosed;

        private Share(Reservation reservation) {
            this.reservation = reservation;
        }

        public boolean hasRoomForWatcher() {
            return reservation.hasRoom(Budget.WATCHES, WATCHER_BYTES);
        }

        /**
         * Whether other streams have used up the budget, so that its client may find room later or on another member.
         */
        public boolean isCrowdedOut() {
            return 2 * reservation.bytes(Budget.WATCHES) < pool.heldBytes(Budget.WATCHES)
                    || pool.takenByWrites(Budget.WATCHES) > pool.headroomBytes(Budget.WATCHES);
        }

        /** @param change 1 or −1 */
        public void countWatcher(long keyBytes, int change) {
            reservation.add(Budget.WATCHES, change * (WATCHER_BYTES + keyBytes));
        }

        /** The same for a refused watch, until its client has room for the response. */
        public void countRefusal(long keyBytes, int change) {
            countUnrefusable(change * (REFUSAL_BYTES + keyBytes));
        }

        /** The same for a cancellation or a progress request, until the session has got it. */
        public void countRequest(int change) {
            countUnrefusable((long) change * REQUEST_BYTES);
        }

        /** A stream that sends these faster than they are answered is ended. */
        private void countUnrefusable(long bytes) {
            reservation.add(Budget.WATCHES, bytes);
            if (bytes > 0) {
                pool.reclaimExcess();
            }
        }

        /** Spans count with their watches. As events, they could keep their own stream from reading them. */
        public void addSpans(long bytes) {
            reservation.add(Budget.WATCHES, bytes);
        }

        /** @param bytes negative for events that have left a queue */
        public synchronized void addEvents(long bytes) {
            reservation.add(Budget.EVENTS, isClosed ? 0 : bytes);
        }

        /**
         * For events that other streams may hold too, and that therefore belong to no reservation. The caller must give
         * them back, also after the stream has ended.
         *
         * @param bytes by how much more this stream holds
         * @param addedBytes by how much more all streams hold together
         */
        public void addShared(long bytes, long addedBytes) {
            sharedBytes.addAndGet(bytes);
            pool.add(Budget.EVENTS, addedBytes);
        }

        /** Whether streams may queue ahead of their clients. Half of the budget is left for those that are behind. */
        public boolean hasRoomToSpare() {
            long bytes = pool.heldBytes(Budget.EVENTS);
            return bytes <= QUEUED_BYTES_MIN || bytes <= pool.limitBytes(Budget.EVENTS) / 2;
        }

        /** Whether the stream must queue no more events for now. */
        public boolean isFull() {
            return reservation.bytes(Budget.EVENTS) + sharedBytes.get() > QUEUED_BYTES_MIN && !hasRoomToSpare();
        }

        /** If not, even an empty stream may queue only {@link #QUEUED_BYTES_MIN}. */
        public boolean takesLongResponses() {
            return hasRoomForHistory();
        }

        /** If not, a long response must wait. Its transport counts it. */
        public boolean hasRoomForFrames() {
            return pool.heldBytes(Budget.WATCH_RESPONSES) <= pool.limitBytes(Budget.WATCH_RESPONSES);
        }

        /** For a stream that has ended. Its call's reservation lasts until the client has read the end. */
        public synchronized void close() {
            isClosed = true;
            reservation.set(Budget.EVENTS, 0);
        }

        /** Not while any bytes get through: on a connection with many streams, one response may take long. */
        public boolean isStalled() {
            return reservation.isStalled();
        }

        /** Whether it holds memory that other streams may be waiting for. */
        public boolean blocksOthers() {
            boolean blocksEvents = reservation.bytes(Budget.EVENTS) > 0 && !hasRoomForHistory();
            return blocksEvents || (reservation.bytes(Budget.WATCH_RESPONSES) > 0 && !hasRoomForFrames());
        }
    }
}
