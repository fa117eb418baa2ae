package dev.akkad.api.service;

import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.List;

/**
 * Decides when a watch stream that is behind pauses: after a round of short batches, one for each watcher. Both sides
 * pay mostly by the response, and the pause makes the next batches longer.
 *
 * <p>A long pause makes batches even for a client that could keep up, and so would never end. Therefore the first and
 * every fifth pause are short: unless they lead to another round of batches, the stream is no longer paused.
 */
final class WatchPace {
    /** As long as etcd waits before it serves its slow watchers again. */
    static final long PAUSE_MILLIS_MIN = 10;

    /** As long as etcd waits before it serves watchers that are catching up. */
    static final long PAUSE_MILLIS_MAX = 100;

    /** A round costs by its watchers, so a long pause grows with them. */
    private static final int WATCHERS_PER_MILLI = 2;

    private static final int PAUSES_PER_SHORT_ONE = 5;

    static final int ROUND_MIN = 64;
    static final int SHORT_EVENTS_MAX = 32;

    /** What a response of less than 32 KiB costs. */
    static final int SHORT_CREDIT_MAX = 4;

    private int watchers;
    private int shortBatches;
    private int singleRevisions;
    private long pauses;
    private boolean isPacing;

    /** @param credit what the response cost */
    void onSent(WatchResponse response, int credit) {
        // A compacted watcher counts until its client has cancelled it, which is answered too.
        if (response.created() != response.canceled() && response.compactRevision() == 0) {
            watchers += response.created() ? 1 : -1;
        } else if (isBatch(response.events())) {
            isPacing = credit <= SHORT_CREDIT_MAX && response.events().size() <= SHORT_EVENTS_MAX;
            if (isPacing) {
                shortBatches++;
            }
        } else if (!response.events().isEmpty() && ++singleRevisions >= round()) { // the stream has caught up
            beginRound();
            pauses = 0;
            isPacing = false;
        }
    }

    /** Returns whether to pause now, for {@link #pauseMillis}; if so, the next round begins. */
    boolean takePause() {
        if (shortBatches < round()) {
            return false;
        }
        beginRound();
        pauses++;
        return true;
    }

    /** Whether the stream's last batch was short, and it has not caught up since. */
    boolean isPacing() {
        return isPacing;
    }

    long pauseMillis() {
        return pauses % PAUSES_PER_SHORT_ONE == 1
                ? PAUSE_MILLIS_MIN
                : Math.max(PAUSE_MILLIS_MIN, Math.min(PAUSE_MILLIS_MAX, watchers / WATCHERS_PER_MILLI));
    }

    private int round() {
        return Math.max(ROUND_MIN, watchers);
    }

    private void beginRound() {
        shortBatches = 0;
        singleRevisions = 0;
    }

    private static boolean isBatch(List<WatchEvent> events) {
        int count = events.size();
        return count > 1 && revision(events.get(0)) != revision(events.get(count - 1));
    }

    private static long revision(WatchEvent event) {
        return event.event().revision().main();
    }
}
