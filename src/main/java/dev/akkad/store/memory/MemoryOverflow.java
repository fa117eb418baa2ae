package dev.akkad.store.memory;

import dev.akkad.raft.Entry;
import dev.akkad.store.records.LogOverflow;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Kept in memory, because the real overflow does not outlive its process either. */
final class MemoryOverflow implements LogOverflow {
    /** Keyed by the index before each run's first entry. */
    private final TreeMap<Long, Part> runs = new TreeMap<>();

    @Override
    public synchronized void append(long term, List<Entry> entries) {
        runs.put(entries.get(0).index() - 1, new Part(term, entries));
    }

    @Override
    public synchronized Part after(long index) {
        Map.Entry<Long, Part> run = Objects.requireNonNull(runs.floorEntry(index));
        List<Entry> entries = run.getValue().entries();
        int from = (int) (index - run.getKey());
        return from == 0
                ? run.getValue()
                : new Part(entries.get(from - 1).term(), entries.subList(from, entries.size()));
    }

    @Override
    public void close() {}
}
