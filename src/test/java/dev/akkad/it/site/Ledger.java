package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.site.Connection.Entry;
import dev.akkad.it.site.Connection.Failed;
import dev.akkad.it.site.Connection.Listing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Keys that all clients write, whose state follows from the number of writes. Write n puts n into the head and into one
 * slot, if the head is unchanged. So every answer can be checked as it arrives, however long the run is.
 */
final class Ledger {
    private static final int SLOTS = 16;

    /** A write, or with 0 and 0 the empty ledger. */
    record Head(long number, long revision) {}

    private final String prefix;
    /** Of every write that was acknowledged or that any client has seen. */
    private final NavigableMap<Long, Long> revisions = new ConcurrentSkipListMap<>(Map.of(0L, 0L));

    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();

    Ledger(String prefix) {
        this.prefix = prefix;
    }

    /** Returns whether this client won. */
    boolean append(Connection client) {
        Head head = read(client);
        long number = head.number() + 1;
        long revision = client.swap(prefix + "head", head.revision(), puts(number));
        if (revision != 0) {
            assertThat(acknowledged.add(number))
                    .as("only one client wins write %d of %s", number, prefix)
                    .isTrue();
            saw(new Head(number, revision));
        }
        return revision != 0;
    }

    private Map<String, String> puts(long number) {
        return Map.of(prefix + "head", Long.toString(number), prefix + "slot" + number % SLOTS, Long.toString(number));
    }

    Head read(Connection client) {
        return head(list(client));
    }

    /** The list must be whole, of one revision, and no older than anything that was known before the call. */
    private Listing list(Connection client) {
        long known = revisions.lastKey();
        Listing list = client.list(prefix, Connection.TIMEOUT);
        long number = head(list).number();
        assertThat(number)
                .as("the head of %s, which is lost or stale if lower", prefix)
                .isGreaterThanOrEqualTo(known);
        Map<String, String> expected = new HashMap<>();
        LongStream.rangeClosed(Math.max(1, number - SLOTS + 1), number).forEach(n -> expected.putAll(puts(n)));
        assertThat(values(list.entries()))
                .as("a list of %s", prefix)
                .isEqualTo(expected)
                .hasSize((int) list.count());
        list.entries().forEach(entry -> saw(head(entry)));
        return list;
    }

    private static Head head(Listing list) {
        return list.entries().isEmpty() ? new Head(0, 0) : head(list.entries().get(0));
    }

    private static Head head(Entry entry) {
        return new Head(Long.parseLong(entry.value()), entry.revision());
    }

    private static Map<String, String> values(List<Entry> entries) {
        return entries.stream().collect(Collectors.toMap(Entry::key, Entry::value));
    }

    private void saw(Head write) {
        assertThat(write.revision())
                .as("the revision of write %d of %s", write.number(), prefix)
                .isEqualTo(revisions.computeIfAbsent(write.number(), number -> write.revision()))
                .isGreaterThan(revisions.lowerEntry(write.number()).getValue());
    }

    /** Forgets the writes that a recovery of this revision has lost. No client may run. */
    void rewind(long revision) {
        revisions.values().removeIf(written -> written > revision);
        acknowledged.retainAll(revisions.keySet());
    }

    /** Lists and watches as the manual says, across connections. Each write must arrive once, whole and in order. */
    final class Follower {
        private long number;
        private long from;

        void follow(Connection client, Runnable onEvent) {
            if (from == 0) {
                Listing list = list(client);
                number = head(list).number();
                from = list.revision() + 1;
            }
            try {
                client.watch(prefix, from, events -> {
                    receive(events);
                    onEvent.run();
                });
            } catch (Failed e) {
                from = e.says("compacted") ? 0 : from;
                throw e;
            }
        }

        private void receive(List<Entry> events) {
            for (int i = 0; i < events.size(); i += 2) {
                List<Entry> write = events.subList(i, Math.min(i + 2, events.size()));
                assertThat(values(write))
                        .as("the next events from revision %d", from)
                        .isEqualTo(puts(++number));
                write.forEach(entry -> saw(head(entry)));
                from = write.get(0).revision() + 1;
            }
        }
    }
}
