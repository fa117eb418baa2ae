package dev.akkad.tools.load;

/** One client: at most one request in flight. Its {@link Lane} calls it, on the lane's thread. */
public interface LoadClient {
    /** False once its connection or stream is gone. */
    boolean canSend();

    /**
     * Sends one request, and calls {@link Lane#next} when that has ended.
     *
     * @param startNanos when the request was due; its latency counts from then
     */
    void send(long startNanos);
}
