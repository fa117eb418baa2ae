package dev.akkad.member.health.meter;

import java.util.concurrent.atomic.AtomicLong;

/** The store on disk. Durations in nanoseconds. */
public final class StoreMeters {
    /** Snapshots streamed out of the store, to a member or to a client. */
    public final Distribution snapshots = Distribution.doubling(10_000_000, 17);

    /** Completely received snapshots: the whole transfer, and its sync alone. */
    public final Distribution snapshotsReceived = Distribution.doubling(100_000_000, 10);

    public final Distribution snapshotSyncs = Distribution.doubling(1_000_000, 14);

    /** Synced writes of one batch each. */
    public final Distribution commits = Distribution.doubling(1_000_000, 14);

    public final Distribution defragmentations = Distribution.doubling(100_000_000, 13);

    /** When the last pass over all stored values ended without damage, in Unix seconds; 0 = none since the start. */
    public final AtomicLong lastScrubSeconds = new AtomicLong();

    private volatile boolean isDefragmenting;

    public boolean isDefragmenting() {
        return isDefragmenting;
    }

    public void defragmentationStarted() {
        isDefragmenting = true;
    }

    public void defragmentationEnded() {
        isDefragmenting = false;
    }
}
