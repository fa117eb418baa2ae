package dev.akkad.machine.storage;

import dev.akkad.machine.mvcc.KeyspaceHash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The hashes computed at the most recent compactions, used by HashKV and the corruption check. Kept in memory only, as
 * in etcd. Thread-safe.
 */
public final class CompactionHashes {
    private static final int KEPT_MAX = 10;

    private record Kept(KeyspaceHash hash, boolean comparable) {}

    private List<Kept> newestFirst = List.of();

    /** @param comparable whether the corruption check may use it */
    public synchronized void add(KeyspaceHash hash, boolean comparable) {
        List<Kept> more = new ArrayList<>(KEPT_MAX + 1);
        more.add(new Kept(hash, comparable));
        newestFirst.stream()
                .filter(known -> known.hash().revision() != hash.revision())
                .forEach(more::add);
        newestFirst = List.copyOf(more.subList(0, Math.min(more.size(), KEPT_MAX)));
    }

    private synchronized List<Kept> kept() {
        return newestFirst;
    }

    public @Nullable KeyspaceHash find(long revision) {
        for (Kept known : kept()) {
            if (known.hash().revision() == revision) {
                return known.hash();
            }
        }
        return null;
    }

    /** Newest first. */
    public List<KeyspaceHash> comparable() {
        return kept().stream().filter(Kept::comparable).map(Kept::hash).toList();
    }
}
