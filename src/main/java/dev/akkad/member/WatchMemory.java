package dev.akkad.member;

import dev.akkad.base.HeapBudget;
import dev.akkad.mvcc.KeyRange;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The budget of a member's watchers. They get a share of what the data leave, and so can never stop a write.
 *
 * <ul>
 *   <li>Open watches and their streams: further ones are refused. If the data grow, the largest streams are ended.
 *   <li>Events that wait for clients: first each stream queues little, and then watchers that are behind wait.
 *   <li>Long responses that are encoded and not yet sent: further ones wait.
 * </ul>
 *
 * <p>While anything waits, streams whose clients do not read are ended. Thread-safe.
 */
public final class WatchMemory {
    private static final int STREAM_BYTES = 6 << 10;
    private static final int WATCHER_BYTES = 800;
    private static final int REFUSAL_BYTES = 300;

    /** What each stream may queue however little memory is left. */
    public static final int QUEUED_BYTES_MIN = 32 << 10;

    private final LongSupplier workingBytes;
    private final AtomicLong watcherBytes = new AtomicLong();
    private final AtomicLong eventBytes = new AtomicLong();
    private final AtomicLong frameBytes = new AtomicLong();
    private final Set<Share> streams = ConcurrentHashMap.newKeySet();

    /** @param workingBytes what the data leave of the heap */
    public WatchMemory(LongSupplier workingBytes) {
        this.workingBytes = workingBytes;
    }

    /** For the member's own watches, which are bounded by the calls that open them. */
    public static Share unlimited() {
        return new WatchMemory(HeapBudget.UNLIMITED::heapBytes).open(() -> {});
    }

    /** @param evict ends the stream; it is called on any thread, and at once if there is no room for the stream */
    public Share open(Runnable evict) {
        Share share = new Share(evict);
        streams.add(share);
        share.addWatchers(STREAM_BYTES);
        if (watcherBytes.get() > percent(45)) {
            share.evict();
        }
        return share;
    }

    public long watcherBytes() {
        return watcherBytes.get();
    }

    /** An event counts for each stream that it waits in. */
    public long heldBytes() {
        return watcherBytes.get() + eventBytes.get() + frameBytes.get();
    }

    public boolean hasRoomForHistory() {
        long bytes = eventBytes.get();
        return bytes <= QUEUED_BYTES_MIN || bytes <= percent(25);
    }

    private boolean hasRoomForFrames() {
        return frameBytes.get() <= percent(15);
    }

    /** Call when the data have grown. Returns how many streams were ended. */
    public int evictExcess() {
        if (watcherBytes.get() <= percent(50)) {
            return 0;
        }
        record Sized(Share share, long bytes) {}
        List<Sized> largestFirst = streams.stream()
                .map(share -> new Sized(share, share.ofWatchers()))
                .sorted(Comparator.comparingLong(Sized::bytes).reversed())
                .toList();
        int evicted = 0;
        while (evicted < largestFirst.size() && watcherBytes.get() > percent(40)) {
            largestFirst.get(evicted++).share().evict();
        }
        return evicted;
    }

    private long percent(int share) {
        return workingBytes.getAsLong() / 100 * share;
    }

    /** What one stream holds. Closing it returns all, and later changes count for nothing. */
    public final class Share {
        private final Runnable onEvicted;
        private long watchers;
        private long events;
        private long frames;
        private boolean isClosed;

        private Share(Runnable onEvicted) {
            this.onEvicted = onEvicted;
        }

        public synchronized boolean hasRoomForWatcher() {
            return !isClosed && watcherBytes.get() <= percent(40);
        }

        /**
         * Whether other streams have used up the budget, so that its client may find room later or on another member.
         */
        public synchronized boolean isCrowdedOut() {
            return 2 * watchers < watcherBytes.get();
        }

        /** @param change 1 or −1 */
        public void countWatcher(KeyRange range, int change) {
            addWatchers(change * (WATCHER_BYTES + bytesOf(range)));
        }

        /** The same for a refused watch, until its client has room for the response. */
        public void countRefusal(KeyRange range, int change) {
            addWatchers(change * (REFUSAL_BYTES + bytesOf(range)));
            if (change > 0 && watcherBytes.get() > percent(50)) {
                evict();
            }
        }

        private static long bytesOf(KeyRange range) {
            return (long) range.key().length() + range.end().length();
        }

        private synchronized void addWatchers(long bytes) {
            watchers += counted(watcherBytes, bytes);
        }

        private synchronized long ofWatchers() {
            return watchers;
        }

        /** @param bytes negative for events that have left a queue */
        public synchronized void addEvents(long bytes) {
            events += counted(eventBytes, bytes);
        }

        /** Whether the stream must queue no more events for now. */
        public synchronized boolean isFull() {
            return events > QUEUED_BYTES_MIN && eventBytes.get() > percent(12);
        }

        /** If not, even an empty stream may queue only {@link #QUEUED_BYTES_MIN}. */
        public boolean takesLongResponses() {
            return hasRoomForHistory();
        }

        /** Returns false, and takes nothing, if the response must wait. */
        public synchronized boolean takeFrame(long bytes) {
            boolean hasRoom = frameBytes.get() == 0 || hasRoomForFrames();
            frames += hasRoom ? counted(frameBytes, bytes) : 0;
            return hasRoom;
        }

        public synchronized void releaseFrames() {
            frames += counted(frameBytes, -frames);
        }

        /** Whether it holds memory that other streams may be waiting for. */
        public synchronized boolean blocksOthers() {
            return events > 0 && !hasRoomForHistory() || frames > 0 && !hasRoomForFrames();
        }

        private void evict() {
            close();
            onEvicted.run();
        }

        public synchronized void close() {
            addWatchers(-watchers);
            addEvents(-events);
            releaseFrames();
            isClosed = true;
            streams.remove(this);
        }

        private long counted(AtomicLong total, long bytes) {
            if (isClosed || bytes == 0) {
                return 0;
            }
            total.addAndGet(bytes);
            return bytes;
        }
    }
}
