package dev.akkad.store.bolt;

import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Numbers pages in the order they are finished, and passes them to the sink if there is one. */
final class PageAllocator {
    private final @Nullable PageSink sink;
    private long next;

    PageAllocator(@Nullable PageSink sink, long first) {
        this.sink = sink;
        this.next = first;
    }

    /**
     * Allocates pages for {@code bytes} and returns the id of the first.
     *
     * @param encoded encodes the page, given its id
     */
    long write(long bytes, LongFunction<byte[]> encoded) {
        long id = next;
        next += PageFormat.pages(bytes, BoltWriter.PAGE_BYTES);
        if (sink != null) {
            sink.pages(encoded.apply(id));
        }
        return id;
    }

    /** The page after the last one written. */
    long next() {
        return next;
    }
}
