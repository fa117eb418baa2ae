package dev.akkad.member;

import dev.akkad.mvcc.Event;
import dev.akkad.mvcc.KeyValue;
import java.util.List;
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
     * @param fragment more parts of the same response follow immediately
     */
    record WatchResponse(
            long watchId,
            long revision,
            boolean created,
            boolean canceled,
            long compactRevision,
            String cancelReason,
            boolean fragment,
            List<WatchEvent> events) {
        private static final int CREDIT_BYTES = 32 * 1024;

        /** What it costs of the credit given with {@link WatchStream#request}: one, and one for each 32 KiB in it. */
        public int credit() {
            long bytes = 0;
            for (WatchEvent each : events) {
                bytes += each.bytes();
            }
            return 1 + (int) Math.min(bytes / CREDIT_BYTES, Integer.MAX_VALUE - 1);
        }
    }

    /** @param prevKv the previous version, if requested and not compacted */
    record WatchEvent(Event event, @Nullable KeyValue prevKv) {
        /** Size of the keys and values, including the previous version's. */
        public long bytes() {
            return bytes(event.kv()) + bytes(prevKv);
        }

        private static long bytes(@Nullable KeyValue kv) {
            return kv == null ? 0 : (long) kv.key().length() + kv.value().length();
        }
    }
}
