package dev.akkad.it.cluster;

import dev.akkad.member.peer.remote.PeerTransport;
import java.util.ArrayList;
import java.util.List;

/** Makes one follower need a snapshot: it gets heartbeats, but no large entries, until a leader sends it one. */
public final class Laggard {
    /** An entry of this size does not reach it. */
    public static final int LARGE_BYTES = 128 << 10;

    private final List<Runnable> delayed = new ArrayList<>();
    private long memberId;
    private boolean isSnapshotDelayed;

    /** @param delaysSnapshot whether the snapshot waits for {@link #release} too, so that the leader's log overflows */
    public synchronized void holdBack(long id, boolean delaysSnapshot) {
        memberId = id;
        isSnapshotDelayed = delaysSnapshot;
    }

    public synchronized boolean isHeldBack() {
        return memberId != 0;
    }

    public synchronized void release() {
        memberId = 0;
        delayed.forEach(Runnable::run);
        delayed.clear();
    }

    /** Sends a payload now, later or never. */
    synchronized void pass(long to, PeerTransport.Lane lane, int bytes, Runnable send) {
        if (to == memberId && lane == PeerTransport.Lane.BULK) {
            delayed.add(send);
            if (!isSnapshotDelayed) {
                release();
            }
        } else if (to != memberId || bytes < LARGE_BYTES) {
            send.run();
        }
    }
}
