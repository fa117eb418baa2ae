package dev.akkad.member;

import dev.akkad.heap.WatchMemory;
import dev.akkad.mvcc.Event;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.mvcc.Revision;
import java.util.List;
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
        private static final int CREDIT_BYTES = 32 * 1024;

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

        /** What it costs of the credit given with {@link WatchStream#request}: one, and one for each 32 KiB in it. */
        public int credit() {
            if (rest != null) {
                return REST_CREDIT;
            }
            long bytes = 0;
            for (WatchEvent each : events) {
                bytes += each.bytes();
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

    /** @param prevKv the previous version, if requested and not compacted */
    record WatchEvent(Event event, @Nullable KeyValue prevKv) {
        /** What an event takes of the heap beside its keys and values. */
        public static final int OBJECT_BYTES = 256;

        /** Size of the keys and values, including the previous version's. */
        public long bytes() {
            return bytes(event.kv()) + bytes(prevKv);
        }

        private static long bytes(@Nullable KeyValue kv) {
            return kv == null ? 0 : (long) kv.key().length() + kv.value().length();
        }
    }
}
