package dev.akkad.member.state;

import dev.akkad.machine.request.Request;
import dev.akkad.member.auth.Credentials;
import dev.akkad.mvcc.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * A linearizable read.
 *
 * @param request null: only the barrier is wanted
 * @param proof null: this member need not be the leader
 */
public record PendingRead(
        long id,
        @Nullable Request request,
        Credentials caller,
        @Nullable LeaderProof proof) {
    private static final int OPERATION_BYTES = 200;
    private static final int USUAL_BYTES = 400;

    public PendingRead(long id, @Nullable Request request, Credentials caller) {
        this(id, request, caller, null);
    }

    /** What a request keeps on the heap while it waits, beyond what a usual one does. */
    public static int heapBytes(Request request) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(0, weigh(request) - USUAL_BYTES));
    }

    /** Whether it is a later part of a list, whose refusal would break off a download. */
    public static boolean continuesList(Request request) {
        return request instanceof Request.Range range && range.delivery().continues();
    }

    private static long weigh(Request request) {
        if (request instanceof Request.Range range) {
            return weigh(range.range());
        }
        if (request instanceof Request.DeleteRange delete) {
            return weigh(delete.range());
        }
        long bytes = 0;
        if (request instanceof Request.Txn txn) {
            for (Request.Compare compare : txn.compares()) {
                bytes += weigh(compare.range()) + compare.bytes().length();
            }
            bytes += txn.success().stream().mapToLong(PendingRead::weigh).sum();
            bytes += txn.failure().stream().mapToLong(PendingRead::weigh).sum();
        }
        return bytes;
    }

    private static long weigh(KeyRange range) {
        return (long) OPERATION_BYTES + range.key().length() + range.end().length();
    }

    /** Without credentials. */
    public PendingRead(long id, @Nullable Request request) {
        this(id, request, Credentials.NOBODY);
    }
}
