package dev.akkad.embed.internal;

import java.util.Map;

/** gRPC calls of one simulated process, as bytes. Used on that process's threads. */
public interface Wire {
    long NO_DEADLINE = Long.MAX_VALUE;

    /**
     * @param method such as {@code etcdserverpb.KV/Put}
     * @param waitsForReady whether another member is tried when one is down
     */
    record Head(String method, Map<String, String> headers, long timeoutNanos, boolean waitsForReady) {}

    /** The client's side of a call. */
    interface Call {
        void send(byte[] message);

        void halfClose();

        /** The listener then hears that it was cancelled. */
        void cancel();
    }

    /** Called on a thread of the process, one event after the other. */
    interface Listener {
        void onMessage(byte[] message);

        /** @param code gRPC's number; 0 = OK */
        void onEnd(int code, String text);
    }

    Call open(Head head, Listener listener);

    /** What the process gets from its next {@code Vertx.vertx()}, which is otherwise refused. */
    void offerVertx(Object standIn);
}
