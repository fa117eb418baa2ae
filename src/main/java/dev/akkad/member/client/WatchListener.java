package dev.akkad.member.client;

import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.wire.WatchWire;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the responses of one watch stream, in order, one at a time, on a thread of the member. */
public interface WatchListener {
    /** If it throws, it must not have taken the response, which is offered once more. */
    void onResponse(WatchResponse response);

    /** The session cannot continue (no leader for too long on a stream that requires one, member stopping). */
    void onError(dev.akkad.machine.request.EtcdError error);

    /** Whether events may wait 100 ms for later ones, which costs the member far less. */
    default boolean wantsBatches() {
        return false;
    }

    /** Where the events that wait in the session are counted. It is asked once. */
    default WatchMemory.Share memory() {
        return WatchMemory.unlimited();
    }

    /** The client's address, for the page; empty = unknown. */
    default String client() {
        return "";
    }

    /**
     * One response, fields as in etcd's WatchResponse.
     *
     * @param watchId −1 for a refused create and for manual progress
     * @param revision for the header; 0 in the compacted form
     * @param compactRevision not 0: cancelled because history before it is gone
     * @param cancelReason empty = none
     * @param fragment more parts of the same response follow immediately; with {@code rest}, that it may be split
     * @param rest the further events of a revision that is too large for memory; null = none
     */
    record WatchResponse(
            long watchId,
            long revision,
            boolean created,
            boolean canceled,
            long compactRevision,
            String cancelReason,
            boolean fragment,
            List<WatchEvent> events,
            @Nullable UnreadEvents rest) {
        private static final int CREDIT_BYTES = 8 * 1024;

        /** What an event has beside its keys and values, so that a batch of tiny ones is not free. */
        private static final int EVENT_BYTES = 24;

        /** More than the client port grants at once, so the session reads nothing else until the rest is sent. */
        private static final int REST_CREDIT = 2048;

        public WatchResponse(
                long watchId,
                long revision,
                boolean created,
                boolean canceled,
                long compactRevision,
                String cancelReason,
                boolean fragment,
                List<WatchEvent> events) {
            this(watchId, revision, created, canceled, compactRevision, cancelReason, fragment, events, null);
        }

        /** With those that are not read yet. */
        public long eventCount() {
            return events.size() + (rest == null ? 0 : rest.count());
        }

        /** What it costs of the credit given with {@link WatchStream#request}: one, and one for each 8 KiB in it. */
        public int credit() {
            if (rest != null) {
                return REST_CREDIT;
            }
            long bytes = 0;
            for (WatchEvent each : events) {
                bytes += EVENT_BYTES + each.bytes();
            }
            return 1 + (int) Math.min(bytes / CREDIT_BYTES, Integer.MAX_VALUE - 1);
        }
    }

    /** The events of a response that are read only as the client takes them. They stay until its credit is returned. */
    interface UnreadEvents {
        /** A part ends with the event at which it takes this much heap. */
        int PART_BYTES = 512 << 10;

        long count();

        /** Their length in the response, which gRPC sends first. */
        long bytes();

        /** Returns at once. @param reply gets the next part, on any thread; an empty one if the events are gone */
        void readAfter(Revision last, Consumer<List<WatchEvent>> reply);
    }

    /** An event as its watchers get it. They share the instance, and with it the encoding. Thread-safe. */
    final class WatchEvent {
        /** What an event takes of the heap beside its keys and values. */
        public static final int OBJECT_BYTES = 256;

        /** A longer encoding is not kept: it is mostly a copy of the values, and as quickly made again. */
        private static final int KEPT_ENCODING_BYTES_MAX = 1024;

        private static final AtomicIntegerFieldUpdater<WatchEvent> HOLDERS =
                AtomicIntegerFieldUpdater.newUpdater(WatchEvent.class, "holders");

        private final Event event;
        private final @Nullable KeyValue prevKv;
        private final int bytes;
        private final int encodedSize;
        private volatile byte @Nullable [] encoded;

        /** Most events have one watcher, and a copy for nobody would stay as long as the event is recent. */
        private boolean wasEncoded;

        @SuppressWarnings("UnusedVariable") // through HOLDERS
        private volatile int holders;

        /** @param prevKv the previous version, if requested and not compacted */
        public WatchEvent(Event event, @Nullable KeyValue prevKv) {
            this.event = event;
            this.prevKv = prevKv;
            this.bytes = bytes(event.kv()) + bytes(prevKv);
            this.encodedSize = WatchWire.eventSize(event, prevKv);
        }

        public Event event() {
            return event;
        }

        public @Nullable KeyValue prevKv() {
            return prevKv;
        }

        /** The main revision. */
        public long revision() {
            return event.revision().main();
        }

        /** Size of the keys and values, including the previous version's. */
        public long bytes() {
            return bytes;
        }

        private static int bytes(@Nullable KeyValue kv) {
            return kv == null ? 0 : kv.key().length() + kv.value().length();
        }

        /** As an element of a response's list of events, its tag and length included. */
        public int encodedSize() {
            return encodedSize;
        }

        /** Writes {@link #encodedSize} bytes. */
        public void encode(byte[] target, int at) {
            byte[] known = encoded;
            if (known != null) {
                System.arraycopy(known, 0, target, at, encodedSize);
                return;
            }
            WatchWire.event(target, at, event, prevKv);
            if (wasEncoded && keepsEncoding()) {
                encoded = Arrays.copyOfRange(target, at, at + encodedSize);
            }
            wasEncoded = true;
        }

        private boolean keepsEncoding() {
            return encodedSize <= KEPT_ENCODING_BYTES_MAX;
        }

        public long heapBytes() {
            return (long) OBJECT_BYTES + bytes + (keepsEncoding() ? encodedSize : 0);
        }

        /** For {@code HeldEvents}. Returns how many hold it now. */
        public int addHolders(int change) {
            return HOLDERS.addAndGet(this, change);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof WatchEvent that && event.equals(that.event) && Objects.equals(prevKv, that.prevKv);
        }

        @Override
        public int hashCode() {
            return event.hashCode();
        }

        @Override
        public String toString() {
            return prevKv == null ? event.toString() : event + " after " + prevKv;
        }
    }
}
