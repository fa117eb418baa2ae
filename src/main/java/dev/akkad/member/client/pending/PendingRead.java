package dev.akkad.member.client.pending;

import dev.akkad.machine.request.Request;
import dev.akkad.member.client.auth.Credentials;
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
    public PendingRead(long id, @Nullable Request request, Credentials caller) {
        this(id, request, caller, null);
    }

    /** Whether it is a later part of a list, whose refusal would break off a download. */
    public static boolean continuesList(Request request) {
        return request instanceof Request.Range range && range.delivery().continues();
    }

    /** Without credentials. */
    public PendingRead(long id, @Nullable Request request) {
        this(id, request, Credentials.NOBODY);
    }
}
