package dev.akkad.member.client;

/** A snapshot being streamed to a client, at the client's pace. Thread-safe. */
public interface SnapshotStream {
    /** Requests the next piece, delivered to {@link SnapshotStreamListener#onPiece}. Request one at a time. */
    void next();

    /** Releases all resources, whether or not the snapshot was sent completely. */
    void close();
}
