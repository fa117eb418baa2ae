package dev.akkad.api.usage;

import dev.akkad.base.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The clients of one event loop, in slices of ten seconds. Thread-safe; only a report contends with the loop. */
public final class UsageTable {
    static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(10);
    static final int SLICES = 6;

    private static final int CLIENTS_MAX = 256;
    private static final int PREFIXES_MAX = 512;

    private final Deque<Slice> slices = new ArrayDeque<>();
    /** Bounded by the open streams. */
    private final Map<String, Long> watches = new HashMap<>();

    /** Written out, because a record's own methods are slow until they are compiled. */
    record ClientPrefix(String client, Bytes prefix) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof ClientPrefix that && client.equals(that.client) && prefix.equals(that.prefix);
        }

        @Override
        public int hashCode() {
            return 31 * client.hashCode() + prefix.hashCode();
        }
    }

    private record Slice(long number, HeavyHitters<String> clients, HeavyHitters<ClientPrefix> prefixes) {}

    /** The sum of several tables. */
    static final class Sums {
        final Map<String, Usage> clients = new HashMap<>();
        final Map<ClientPrefix, Usage> prefixes = new HashMap<>();
        final Map<String, Long> watches = new HashMap<>();
        Usage evicted = Usage.NONE;
    }

    UsageTable() {}

    static long slice(long nanos) {
        return Math.floorDiv(nanos, SLICE_NANOS);
    }

    /** @param prefix null = no key was involved */
    public synchronized void add(long nowNanos, String client, @Nullable Bytes prefix, Usage usage) {
        Slice last = slices.peekLast();
        if (last == null || last.number() < slice(nowNanos)) {
            if (slices.size() == SLICES) {
                slices.removeFirst();
            }
            last = new Slice(slice(nowNanos), new HeavyHitters<>(CLIENTS_MAX), new HeavyHitters<>(PREFIXES_MAX));
            slices.add(last);
        }
        last.clients().add(client, usage);
        if (prefix != null) {
            last.prefixes().add(new ClientPrefix(client, prefix), usage);
        }
    }

    public synchronized void addWatches(String client, long change) {
        if (watches.merge(client, change, Long::sum) == 0) {
            watches.remove(client);
        }
    }

    synchronized void addTo(Sums sums, long firstSlice) {
        for (Slice slice : slices) {
            if (slice.number() >= firstSlice) {
                slice.clients().addTo(sums.clients);
                slice.prefixes().addTo(sums.prefixes);
                sums.evicted = sums.evicted.plus(slice.clients().evicted());
            }
        }
        watches.forEach((client, count) -> {
            sums.watches.merge(client, count, Long::sum);
            sums.clients.putIfAbsent(client, Usage.NONE);
        });
    }
}
