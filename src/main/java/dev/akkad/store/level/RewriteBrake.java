package dev.akkad.store.level;

import java.io.IOException;

/**
 * Holds writes back when they would keep a rewrite of the native driver from ending.
 *
 * <p>A rewrite begins by merging level 0 into level 1, again and again until level 0 is empty. Every batch of ours holds
 * the first key and the last, so each merge copies all of level 1, and nothing drains that level meanwhile. Once a merge
 * takes longer than the writers need to fill a table, the next one is longer still, without end.
 */
final class RewriteBrake {
    /** More than level 1 holds when the driver is left to itself. */
    private static final long LEVEL_BYTES_MAX = 64L << 20;

    private static final long LOOK_MILLIS = 20;
    /** A write goes ahead after ten seconds, in case the driver has given up. */
    private static final int LOOKS_MAX = 500;

    private final Manifest manifest;
    private int rewrites;

    RewriteBrake(Manifest manifest) {
        this.manifest = manifest;
    }

    synchronized void rewriteBegins() {
        rewrites++;
    }

    synchronized void rewriteEnds() {
        rewrites--;
        notifyAll();
    }

    /** Call before each write. */
    synchronized void awaitTurn() throws IOException {
        try {
            for (int looks = 0; looks < LOOKS_MAX && isOutrun(); looks++) {
                wait(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the write goes ahead: a failed one would close the database
        }
    }

    private boolean isOutrun() throws IOException {
        return rewrites > 0 && manifest.follow().bytesAt(1) > LEVEL_BYTES_MAX;
    }
}
