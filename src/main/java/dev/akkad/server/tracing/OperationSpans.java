package dev.akkad.server.tracing;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.RequestKeys;
import dev.akkad.member.client.WatchStream;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.List;
import java.util.stream.Stream;

/** Starts the spans of a call's operations, with etcd's names and attributes. */
final class OperationSpans {
    /** Bounds the memory of the queue, and keeps a batch below a collector's limit of 4 MiB. */
    private static final int KEY_BYTES_MAX = 256;

    private static final long NO_PUT = -1;

    private final Tracer tracer;
    private final Context parent;

    OperationSpans(Tracer tracer, Context parent) {
        this.tracer = tracer;
        this.parent = parent;
    }

    /** The span records nothing if etcd has none for such a request. */
    Span request(Request request) {
        if (request instanceof Request.Range range) {
            return range("range", range)
                    .setAttribute("keys_only", range.options().keysOnly());
        } else if (request instanceof Request.Put put) {
            return start("put").setAttribute("key", text(put.key()));
        } else if (request instanceof Request.DeleteRange delete) {
            return start("delete_range", delete.range());
        } else if (request instanceof Request.Txn txn) {
            return txn(txn);
        } else if (request instanceof Request.Compact compact) {
            return start("compact")
                    .setAttribute("is_physical", compact.physical())
                    .setAttribute("rev", compact.revision());
        } else if (request instanceof Request.LeaseGrant grant) {
            return start("lease_grant").setAttribute("id", grant.id()).setAttribute("ttl", grant.ttlSeconds());
        } else if (request instanceof Request.LeaseRevoke revoke) {
            return start("lease_revoke").setAttribute("id", revoke.id());
        }
        return Span.getInvalid();
    }

    Span rangeStream(Request.Range whole) {
        return range("range_streaming", whole);
    }

    Span renewal(long leaseId) {
        return start("lease_renew").setAttribute("id", leaseId);
    }

    Span watch(WatchStream.Create create) {
        return start("watch")
                .setAttribute("key", text(create.range().key()))
                .setAttribute("range_end", text(create.range().end()))
                .setAttribute("start_rev", create.startRevision())
                .setAttribute("progress_notify", create.progressNotify())
                .setAttribute("prev_kv", create.prevKv())
                .setAttribute("fragment", create.fragment());
    }

    private Span range(String name, Request.Range range) {
        return start(name, range.range())
                .setAttribute("rev", range.revision())
                .setAttribute("limit", range.options().limit())
                .setAttribute("count_only", range.options().countOnly());
    }

    private Span txn(Request.Txn txn) {
        List<Request.Op> success = txn.success();
        Stream<Bytes> compared =
                txn.compares().stream().map(compare -> compare.range().key());
        Stream<Bytes> keys =
                success.stream().filter(op -> !(op instanceof Request.Txn)).map(RequestKeys::first);
        Stream<Long> leases =
                success.stream().filter(Request.Put.class::isInstance).map(put -> ((Request.Put) put).lease());
        boolean isReadOnly =
                Stream.concat(success.stream(), txn.failure().stream()).allMatch(Request.Range.class::isInstance);
        return start("txn")
                .setAttribute("compare_first_key", first(compared))
                .setAttribute("success_first_key", first(keys))
                .setAttribute("success_first_type", success.isEmpty() ? "" : type(success.get(0)))
                .setAttribute("success_first_lease", leases.findFirst().orElse(NO_PUT))
                .setAttribute("compare_len", txn.compares().size())
                .setAttribute("success_len", success.size())
                .setAttribute("failure_len", txn.failure().size())
                .setAttribute("read_only", isReadOnly);
    }

    private static String type(Request.Op op) {
        if (op instanceof Request.Range) {
            return "range";
        } else if (op instanceof Request.Put) {
            return "put";
        }
        return op instanceof Request.DeleteRange ? "delete_range" : "txn";
    }

    private Span start(String name, KeyRange range) {
        return start(name).setAttribute("range_begin", text(range.key())).setAttribute("range_end", text(range.end()));
    }

    private Span start(String name) {
        return tracer.spanBuilder(name).setParent(parent).startSpan();
    }

    private static String first(Stream<Bytes> keys) {
        return text(keys.findFirst().orElse(Bytes.EMPTY));
    }

    /** Invalid UTF-8 becomes U+FFFD: a collector would reject the whole batch. */
    private static String text(Bytes key) {
        return key.slice(0, Math.min(key.length(), KEY_BYTES_MAX)).utf8();
    }
}
