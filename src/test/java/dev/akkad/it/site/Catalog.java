package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.site.Connection.Entry;
import dev.akkad.it.site.Connection.Listing;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Many keys that change only when somebody deletes them all by mistake. */
final class Catalog {
    static final String PREFIX = "app/catalog/";

    private static final int VALUE_BYTES = 8000;
    private static final int BATCH = 50;

    private final int size;
    /** Odd from before a delete until after its undo. */
    private final AtomicLong phase = new AtomicLong();

    Catalog(int size) {
        this.size = size;
    }

    private static String value(String key) {
        return key.repeat(VALUE_BYTES / key.length());
    }

    void fill(Connection client) {
        for (int first = 0; first < size; first += BATCH) {
            client.swap(
                    PREFIX + first,
                    0,
                    IntStream.range(first, first + BATCH)
                            .mapToObj(i -> PREFIX + i)
                            .collect(Collectors.toMap(key -> key, Catalog::value)));
        }
    }

    void whileIncomplete(Runnable work) {
        phase.incrementAndGet();
        work.run();
        phase.incrementAndGet();
    }

    void list(Connection client) {
        long before = phase.get();
        Listing list = client.list(PREFIX, Connection.LONG_TIMEOUT);
        long intact = list.entries().stream()
                .filter(entry -> entry.value().equals(value(entry.key())))
                .map(Entry::key)
                .distinct()
                .count();
        assertThat(intact)
                .as("the intact keys of a list")
                .isEqualTo(list.count())
                .isEqualTo(list.entries().size());
        if (before % 2 == 0 && phase.get() == before) {
            assertThat(intact).as("the keys of the catalog").isEqualTo(size);
        }
    }

    /** With previous values, so a member must send the whole catalog in one response. */
    void watch(Connection client, long from, Runnable onDelete) {
        client.watch(PREFIX, from, events -> {
            long deletes =
                    events.stream().filter(event -> event.value().isEmpty()).count();
            if (deletes > 0) {
                assertThat(deletes).as("the deletes of one response").isEqualTo(size);
                onDelete.run();
            }
        });
    }
}
