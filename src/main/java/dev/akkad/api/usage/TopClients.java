package dev.akkad.api.usage;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Ranks the clients of all event loops of a member. Thread-safe. */
public final class TopClients {
    private static final int CLIENTS_MAX = 100;
    private static final int PREFIXES_MAX = 3;
    /** An open watch weighs as much as a call a minute. */
    private static final long WATCH_WEIGHT = new Usage(1, 0, 0, 0, 0, 0, 0, 0).weight();

    private final List<UsageTable> tables = new CopyOnWriteArrayList<>();
    private final long startedNanos;

    public record Prefix(Bytes prefix, Usage usage) {}

    /** @param prefixes the heaviest first */
    public record Row(String client, Usage usage, long watches, List<Prefix> prefixes) {
        public long weight() {
            return usage.weight() + watches * WATCH_WEIGHT;
        }
    }

    /**
     * @param seconds that it covers: 50 to 60, or fewer after a start
     * @param clients the heaviest first
     */
    public record Report(long seconds, List<Row> clients, Row others) {}

    public TopClients(long startedNanos) {
        this.startedNanos = startedNanos;
    }

    /** For one more event loop. */
    public UsageTable newTable() {
        UsageTable table = new UsageTable();
        tables.add(table);
        return table;
    }

    public Report report(long nowNanos) {
        long firstSlice = UsageTable.slice(nowNanos) - UsageTable.SLICES + 1;
        UsageTable.Sums sums = new UsageTable.Sums();
        tables.forEach(table -> table.addTo(sums, firstSlice));
        List<Row> rows = rows(sums);
        int named = Math.min(rows.size(), CLIENTS_MAX);
        List<Row> rest = rows.subList(named, rows.size());
        long nanos = nowNanos - Math.max(startedNanos, firstSlice * UsageTable.SLICE_NANOS);
        return new Report(
                Math.max(1, Math.round(nanos / 1e9)),
                List.copyOf(rows.subList(0, named)),
                new Row(
                        "",
                        rest.stream().map(Row::usage).reduce(sums.evicted, Usage::plus),
                        rest.stream().mapToLong(Row::watches).sum(),
                        List.of()));
    }

    private static List<Row> rows(UsageTable.Sums sums) {
        Map<String, List<Prefix>> prefixes = new HashMap<>();
        sums.prefixes.forEach((key, usage) -> prefixes.computeIfAbsent(key.client(), client -> new ArrayList<>())
                .add(new Prefix(key.prefix(), usage)));
        List<Row> rows = new ArrayList<>();
        sums.clients.forEach((client, usage) -> rows.add(new Row(
                client,
                usage,
                sums.watches.getOrDefault(client, 0L),
                heaviest(prefixes.getOrDefault(client, List.of())))));
        rows.sort(Comparator.comparingLong(Row::weight).reversed().thenComparing(Row::client));
        return rows;
    }

    private static List<Prefix> heaviest(List<Prefix> prefixes) {
        return prefixes.stream()
                .sorted(Comparator.comparingLong(prefix -> -prefix.usage().weight()))
                .limit(PREFIXES_MAX)
                .toList();
    }
}
