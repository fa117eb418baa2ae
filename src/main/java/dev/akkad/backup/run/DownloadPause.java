package dev.akkad.backup.run;

import dev.akkad.client.Deadline;
import java.time.Duration;

/**
 * Keeps snapshots from occupying a member, however often users change or uploads fail. A new generation does not wait,
 * because none of its changes can be restored without a snapshot.
 */
record DownloadPause(long generation, Deadline end) {
    static final DownloadPause NONE = after(0, Duration.ZERO);

    private static final int PAUSE_PER_DOWNLOAD = 4;
    private static final int MINUTES_MAX = 10;

    static DownloadPause after(long generation, Duration download) {
        return new DownloadPause(
                generation,
                Deadline.after(download.multipliedBy(PAUSE_PER_DOWNLOAD)).within(Duration.ofMinutes(MINUTES_MAX)));
    }

    boolean holds(long currentGeneration) {
        return currentGeneration == generation && !end.isOver();
    }
}
