package dev.akkad.embed.internal;

import java.util.Map;
import java.util.concurrent.Executor;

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
        default void send(byte[] message) {
            prepare(message).run();
        }

        /** The program has made this request. The result sends it. */
        Runnable prepare(byte[] message);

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

    /** One thread of the process, which runs tasks in order. A task that waits holds up the others, and is reported. */
    interface EventLoop extends Executor {
        /** Whether no task runs or is queued. */
        boolean isIdle();

        boolean isCurrentThread();
    }

    Call open(Head head, Listener listener);

    EventLoop newEventLoop();

    /** Calls that the task makes on another thread are reported with the source line of the current thread. */
    Runnable withSourceLine(Runnable task);

    /** What the process gets from its next {@code Vertx.vertx()}, which is otherwise refused. */
    void offerVertx(Object standIn);
}
