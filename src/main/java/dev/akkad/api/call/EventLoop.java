package dev.akkad.api.call;

/** The thread and the clock on which calls run: Netty's, or those of a simulated member. */
public interface EventLoop {
    /** From any thread. */
    void execute(Runnable task);

    /** Runs {@code task} once the loop has read its sockets. */
    void afterReading(Runnable task);

    /** From any thread: runs a long computation where it holds up no call. */
    void offload(Runnable task);

    /** @return the timer's id, which is not negative */
    long after(long millis, Runnable task);

    /** @return whether the timer was still pending */
    boolean cancel(long timer);

    /** Whether many clients wait for their TLS handshakes, or did a moment ago. */
    default boolean isCrowded() {
        return false;
    }

    long nanos();
}
