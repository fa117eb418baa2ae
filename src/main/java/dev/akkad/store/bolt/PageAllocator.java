package dev.akkad.store.bolt;

import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Numbers pages in the order they are finished, and passes them to the sink if there is one. */
final class PageAllocator {
    private final @Nullable Consumer<byte[]> sink;
    private long next;

    PageAllocator(@Nullable Consumer<byte[]> sink, long first) {
        this.sink = sink;
        this.next = first;
    }

    /**
     * Allocates {@code count} pages and returns the id of the first.
     *
     * @param encoded encodes the page, given its id
     */
    long write(int count, LongFunction<byte[]> encoded) {
        long id = next;
        next += count;
        if (sink != null) {
            sink.accept(encoded.apply(id));
        }
        return id;
    }

    /** The page after the last one written. */
    long next() {
        return next;
    }
}
