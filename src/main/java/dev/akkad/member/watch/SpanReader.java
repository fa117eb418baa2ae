package dev.akkad.member.watch;

import dev.akkad.base.heap.WatchMemory;
import dev.akkad.member.client.WatchListener.WatchEvent;
import org.jspecify.annotations.Nullable;

/**
 * Reads the spans of one stream. Watchers of the same range follow each other with the same span, and get the same
 * list. It retains that list: drop it after a run of reads.
 */
final class SpanReader {
    private final int eventsMax;
    private final int bytesMax;
    private @Nullable Span lastSpan;
    private @Nullable EventSelection lastSelection;
    private Span.@Nullable Batch lastBatch;

    /** @param isLong if not, a batch of several revisions is within what any stream may hold */
    SpanReader(boolean isLong) {
        int half = WatchMemory.QUEUED_BYTES_MIN / 2;
        this.eventsMax = isLong ? EventFeed.HISTORY_REVISIONS_MAX : half / WatchEvent.OBJECT_BYTES;
        this.bytesMax = isLong ? EventFeed.HISTORY_BYTES_MAX : half;
    }

    /** See {@link Span#read}. */
    @SuppressWarnings("ReferenceEquality") // the usual case, which is quicker than a record's equals
    Span.@Nullable Batch read(Span span, EventSelection selection) {
        boolean isSameSpan = span == lastSpan || span.equals(lastSpan);
        if (!isSameSpan || !selection.equals(lastSelection)) {
            lastBatch = span.read(selection, eventsMax, bytesMax);
            lastSpan = span;
            lastSelection = selection;
        }
        return lastBatch;
    }
}
