package dev.akkad.member;

/**
 * A callback for a response, completed exactly once, on one of the member's threads.
 *
 * <p>It must return at once; a caller that needs its own thread must switch to it.
 */
@FunctionalInterface
public interface Reply<T> {
    void complete(T value);

    /** Whether the client is still waiting; if not, the work may be skipped. Called on any thread. */
    default boolean isWanted() {
        return true;
    }
}
