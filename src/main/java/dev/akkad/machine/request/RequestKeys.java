package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys that a request names. */
public final class RequestKeys {
    private RequestKeys() {}

    /** Of a transaction, those of its compares and of both branches. */
    public static List<KeyRange> ranges(Request request) {
        if (request instanceof Request.Put put) {
            return List.of(KeyRange.single(put.key()));
        }
        if (request instanceof Request.Range range) {
            return List.of(range.range());
        }
        if (request instanceof Request.DeleteRange delete) {
            return List.of(delete.range());
        }
        List<KeyRange> ranges = new ArrayList<>();
        if (request instanceof Request.Txn txn) {
            txn.success().forEach(op -> ranges.addAll(ranges(op)));
            txn.failure().forEach(op -> ranges.addAll(ranges(op)));
            txn.compares().forEach(compare -> ranges.add(compare.range()));
        }
        return ranges;
    }

    /** The key of the first of {@link #ranges}; null if there is none. */
    public static @Nullable Bytes first(Request request) {
        if (request instanceof Request.Put put) {
            return put.key();
        }
        if (request instanceof Request.Txn txn && !txn.success().isEmpty()) {
            return first(txn.success().get(0));
        }
        List<KeyRange> ranges = ranges(request);
        return ranges.isEmpty() ? null : ranges.get(0).key();
    }
}
