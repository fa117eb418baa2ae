package dev.akkad.member.watch;

import dev.akkad.machine.mvcc.KeyRange;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * One watch stream, for the page.
 *
 * @param ranges of its first few watchers, those that lag first
 * @param reached the revision up to which its slowest watcher has got; 0 = none of them lags
 * @param queuedEvents what waits for the client to read
 */
public record StreamSummary(String client, int watchers, List<KeyRange> ranges, long reached, int queuedEvents) {
    private static final int RANGES_MAX = 3;

    static StreamSummary of(String client, Collection<Watcher> watchers, int queuedEvents) {
        List<Watcher> lagging = watchers.stream()
                .filter(watcher -> watcher.unread != null
                        || watcher.mode != Watcher.Mode.SYNCED && watcher.mode != Watcher.Mode.CREATING)
                .toList();
        return new StreamSummary(
                client,
                watchers.size(),
                Stream.concat(lagging.stream(), watchers.stream())
                        .distinct()
                        .limit(RANGES_MAX)
                        .map(watcher -> watcher.selection.range())
                        .toList(),
                lagging.stream()
                        .mapToLong(watcher -> Math.max(1, watcher.unreadRevision() - 1))
                        .min()
                        .orElse(0),
                queuedEvents);
    }
}
