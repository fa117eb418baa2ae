package dev.akkad.tools.backup.run;

import dev.akkad.tools.client.Deadline;
import java.time.Duration;

/**
 * Keeps snapshots from occupying a member, however often users change or uploads fail. A new generation waits only
 * briefly, because none of its changes can be restored without a snapshot.
 */
record DownloadPause(long generation, Deadline full, Deadline brief) {
    static final DownloadPause NONE = after(0, Duration.ZERO);

    private static final int PAUSE_PER_DOWNLOAD = 4;
    private static final int FULL_MINUTES_MAX = 10;
    private static final int BRIEF_SECONDS_MAX = 10;

    static DownloadPause after(long generation, Duration download) {
        Deadline end = Deadline.after(download.multipliedBy(PAUSE_PER_DOWNLOAD));
        return new DownloadPause(
                generation,
                end.within(Duration.ofMinutes(FULL_MINUTES_MAX)),
                end.within(Duration.ofSeconds(BRIEF_SECONDS_MAX)));
    }

    /** After the member has failed, another can serve the next download. */
    DownloadPause shortened() {
        return new DownloadPause(generation, brief, brief);
    }

    Deadline end(long currentGeneration) {
        return currentGeneration == generation ? full : brief;
    }
}
