package dev.akkad.base.net.http;

/** Learns when a connection waits for the rest of a request head, so that it can limit that wait. */
public interface HeadObserver {
    HeadObserver NONE = new HeadObserver() {};

    /** A read has ended inside a head. */
    default void onHeadIncomplete() {}

    /** The client waits for a {@link HeldPreface}, and owes nothing until {@link #onHeadIncomplete}. */
    default void onHeld() {}

    /** A head has arrived whole. Over HTTP/2, an acknowledgement of the server's settings counts too. */
    default void onHead() {}
}
