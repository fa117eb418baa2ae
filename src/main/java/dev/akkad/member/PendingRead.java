package dev.akkad.member;

import dev.akkad.machine.Request;
import org.jspecify.annotations.Nullable;

/**
 * A linearizable read.
 *
 * @param request null: only the barrier is wanted
 * @param proof null: it does not matter who leads
 */
record PendingRead(
        long id,
        @Nullable Request request,
        Caller caller,
        @Nullable LeaderProof proof) {
    PendingRead(long id, @Nullable Request request, Caller caller) {
        this(id, request, caller, null);
    }

    /** For nobody in particular. */
    PendingRead(long id, @Nullable Request request) {
        this(id, request, Caller.NOBODY);
    }
}
