package dev.akkad.embed;

import java.net.URI;
import java.time.Duration;

/** One member of an {@link AkkadCluster}. */
public interface AkkadMember {
    /** {@code m1}, {@code m2}, and so on, unless the builder names it. */
    String name();

    /** Never changes, whatever dies. */
    URI clientEndpoint();

    /** As {@code kill -9}: connections break, and its port resets new ones at once. Does nothing if it is dead. */
    void kill();

    /**
     * Starts it on what it had made durable, after a {@link #kill} if it still runs. Returns when it serves; if it
     * cannot reach a majority, when it serves serializable reads.
     */
    void restart();

    /**
     * Returns at once. The member answers nobody for so long and then goes on, as after a long garbage collection.
     * Does nothing if it is dead.
     */
    void pause(Duration duration);
}
