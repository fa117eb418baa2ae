package dev.akkad.store.level;

import java.io.IOException;

/**
 * Holds writes back when they would keep a rewrite of the native driver from ending.
 *
 * <p>A rewrite begins by merging level 0 into level 1, again and again until level 0 is empty. Every batch of ours
 * holds the first key and the last, so each merge copies all of level 1, and nothing drains that level meanwhile. Once
 * a merge takes longer than the writers need to fill a table, the next one is longer still, without end.
 */
final class RewriteBrake {
    /** By how much level 1 may outgrow what the first two levels held when the rewrite began. */
    private static final long GROWTH_BYTES_MAX = 48L << 20;

    private static final long LOOK_MILLIS = 20;
    /** A write goes ahead after ten seconds, in case the driver has given up. */
    private static final int LOOKS_MAX = 500;

    private final Manifest manifest;
    private int rewrites;
    private long levelBytesMax;

    RewriteBrake(Manifest manifest) {
        this.manifest = manifest;
    }

    synchronized void rewriteBegins() throws IOException {
        levelBytesMax = manifest.follow().bytesAt(0) + manifest.bytesAt(1) + GROWTH_BYTES_MAX;
        rewrites++;
    }

    synchronized void rewriteEnds() {
        rewrites--;
        notifyAll();
    }

    /** Call before each write. */
    synchronized void awaitTurn() {
        try {
            for (int looks = 0; looks < LOOKS_MAX && isOutrun(); looks++) {
                wait(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the write goes ahead: a failed one would close the database
        }
    }

    private boolean isOutrun() {
        try {
            return rewrites > 0 && manifest.follow().bytesAt(1) > levelBytesMax;
        } catch (IOException e) {
            return false; // too many open files, say, are no reason to fail the write
        }
    }
}
