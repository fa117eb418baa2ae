package dev.akkad.member.watch;

import dev.akkad.member.client.WatchListener.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Where a watcher's events of whole revisions lie in {@link RecentRevisions}, possibly among those of other watchers.
 * It stands for them on their way to the client, so that a watcher takes the same memory however far it is behind.
 *
 * @param group the id of the {@link WatcherGroup} that has matched the events, or {@link WatcherGroup#NONE}
 * @param first the position of the first event
 * @param end the position after the last
 * @param revisions how many have events of the watcher; an estimate if the hub has not counted them
 * @param events the same for the events
 */
record Span(
        RecentRevisions recent,
        long group,
        long first,
        long end,
        long firstRevision,
        long lastRevision,
        long revisions,
        long events) {
    /** A span is sparse if it has more than so many positions for each event of its own. */
    private static final int SPARSE = 8;

    /** @param rest null = nothing is left */
    record Batch(List<WatchEvent> events, @Nullable Span rest) {}

    Span through(Span later) {
        return new Span(
                recent,
                later.group,
                first,
                later.end,
                firstRevision,
                later.lastRevision,
                revisions + later.revisions,
                events + later.events);
    }

    /**
     * Selects as many whole revisions as fit the limits, and at least one if there is any. Any thread may call it.
     *
     * @return null if they are no longer in memory
     */
    @Nullable
    Batch read(EventSelection selection, int eventsMax, long bytesMax) {
        List<WatchEvent> selected = new ArrayList<>((int) Math.min(events, eventsMax + 1L));
        long bytes = ResponseSize.FRAME_BYTES;
        long revision = 0;
        long revisionStart = first;
        int selectedBefore = 0;
        for (PrimitiveIterator.OfLong positions = positions(); positions.hasNext(); ) {
            long position = positions.nextLong();
            SharedEvent shared = recent.at(position);
            if (shared == null) {
                return null;
            }
            if (!selection.accepts(shared.event)) {
                continue;
            }
            if (shared.revision() != revision) {
                revision = shared.revision();
                revisionStart = position;
                selectedBefore = selected.size();
            }
            WatchEvent event = shared.watched(selection.prevKv());
            selected.add(event);
            bytes += event.encodedSize();
            if (selectedBefore > 0 && (selected.size() > eventsMax || bytes > bytesMax)) {
                selected.subList(selectedBefore, selected.size()).clear();
                return new Batch(selected, from(revisionStart, revision, selectedBefore));
            }
        }
        return new Batch(selected, null);
    }

    /** All that may hold its events. A sparse span leaves out the gaps that the hub has noted for its group. */
    PrimitiveIterator.OfLong positions() {
        if (end - first <= SPARSE * events) {
            return LongStream.range(first, end).iterator();
        }
        LongStream.Builder newestFirst = LongStream.builder();
        for (long position = end - 1; position >= first; position--) {
            newestFirst.add(position);
            SharedEvent shared = recent.at(position);
            position = shared == null ? first : shared.gapStartOf(group);
        }
        long[] found = newestFirst.build().toArray();
        return IntStream.rangeClosed(1, found.length)
                .mapToLong(i -> found[found.length - i])
                .iterator();
    }

    private Span from(long position, long revision, int eventsRead) {
        long left = Math.max(1, events - eventsRead);
        return new Span(recent, group, position, end, revision, lastRevision, Math.min(revisions, left), left);
    }
}
