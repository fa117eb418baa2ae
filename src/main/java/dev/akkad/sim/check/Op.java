package dev.akkad.sim.check;

import org.jspecify.annotations.Nullable;

/**
 * One operation of one client.
 *
 * @param member the member that was called; each incarnation has its own name
 * @param result null = unknown: it may take effect at any later time, once, or never
 * @param calledAt moment of the call, on the clock shared by the whole history
 * @param returnedAt moment of the answer, {@link Long#MAX_VALUE} without one
 */
public record Op(
        int client, String member, Action action, @Nullable Result result, long calledAt, long returnedAt) {
    /** An operation with an unknown outcome. */
    public static Op unanswered(int client, String member, Action action, long calledAt) {
        return new Op(client, member, action, null, calledAt, Long.MAX_VALUE);
    }

    boolean isSerializable() {
        return action instanceof Action.Read read && read.serializable();
    }

    /** Without its result. */
    String call() {
        return "client %s's %s on %s".formatted(client, action, member);
    }

    @Override
    public String toString() {
        return "%s (which %s)".formatted(call(), result == null ? "got no answer" : result);
    }
}
