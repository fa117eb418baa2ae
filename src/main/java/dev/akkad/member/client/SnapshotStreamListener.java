package dev.akkad.member.client;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.request.EtcdError;

/** Receives a {@link SnapshotStream}, on the thread that reads the store; must not block. */
public interface SnapshotStreamListener {
    /**
     * The snapshot is open. It contains everything that was applied when it was requested.
     *
     * @param bytes length of the snapshot file
     * @param storageVersion such as {@code 3.7.0}
     */
    void onOpened(long bytes, String storageVersion);

    /** The next bytes of the snapshot. No call follows the last piece. */
    void onPiece(Bytes piece);

    /** Where the download's buffers and the tables that it pins are counted. It is asked once. */
    default Reservation memory() {
        return Reservation.unlimited();
    }

    /** The stream has failed; no call follows. */
    void onFailed(EtcdError error);
}
