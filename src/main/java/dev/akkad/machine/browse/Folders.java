package dev.akkad.machine.browse;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.VersionVisitor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The keys of some ranges at one revision, as a tree. A call visits a bounded number of keys; it also steps over those
 * that do not exist at its revision.
 */
public final class Folders {
    private static final int ROWS_MAX = 200;

    /** Keys that one page visits to count, beside one seek for each row. */
    static final int VISITS_MAX = 10_000;

    /** The index has no sizes, so a page reads values: this many bytes, and one value more. */
    static final long READ_BYTES_MAX = 16 << 20;

    private static final byte SEPARATOR = '/';

    /**
     * @param name the whole key, or a prefix that ends with the separator
     * @param keys that are not deleted
     * @param hasMore whether counting stopped at {@code keys} and {@code deleted}
     * @param bytes of keys and values
     * @param hasMoreBytes whether reading stopped at {@code bytes}
     */
    public record Row(
            Bytes name, boolean isFolder, int keys, int deleted, boolean hasMore, long bytes, boolean hasMoreBytes) {}

    /** @param next where the following page begins; null = there is none */
    public record Page(List<Row> rows, @Nullable Bytes next) {}

    /** @param next where the following step begins; null = all is counted */
    public record Size(long keys, long bytes, @Nullable Bytes next) {}

    private final Keyspace keyspace;
    private final List<KeyRange> ranges;
    private final long revision;
    private final boolean includesDeleted;

    Folders(Keyspace keyspace, List<KeyRange> ranges, long revision, boolean includesDeleted) {
        this.keyspace = keyspace;
        this.ranges = ranges;
        this.revision = revision;
        this.includesDeleted = includesDeleted;
    }

    /** The keys and folders right below {@code prefix}, from {@code from} on. It seeks from each row to the next. */
    public Page list(Bytes prefix, Bytes from) {
        List<KeyRange> found = new ArrayList<>();
        Bytes next = first(prefix, from);
        while (next != null && found.size() < ROWS_MAX) {
            Bytes folder = folderOf(next, prefix.length());
            KeyRange row = folder == null ? KeyRange.single(next) : KeyRange.prefixed(folder);
            found.add(row);
            next = first(prefix, row.isSingle() ? next.successor() : row.end());
        }
        return new Page(measured(found), next);
    }

    /** One step of adding up the keys and values below {@code prefix}. */
    public Size size(Bytes prefix, Bytes from) {
        List<KeyVersion> keys = some(rest(prefix, from), ROWS_MAX + 1);
        List<KeyVersion> taken = live(keys, ROWS_MAX);
        return new Size(
                taken.size(),
                taken.stream().mapToLong(this::bytes).sum(),
                keys.size() > ROWS_MAX ? keys.get(ROWS_MAX).key() : null);
    }

    /** The key up to its first separator from {@code start} on; null if there is none. */
    private static @Nullable Bytes folderOf(Bytes key, int start) {
        for (int i = start; i < key.length(); i++) {
            if (key.at(i) == SEPARATOR) {
                return Bytes.wrap(Arrays.copyOf(key.unsafeArray(), i + 1));
            }
        }
        return null;
    }

    private List<Row> measured(List<KeyRange> found) {
        List<Tally> tallies = found.stream().map(Tally::new).toList();
        // A single key takes no share of the visits.
        tallies.stream().filter(tally -> tally.range.isSingle()).forEach(tally -> tally.count(1));
        share(VISITS_MAX, tallies, tally -> tally.uncounted != null, Tally::count);
        share(READ_BYTES_MAX, tallies, tally -> !tally.unread.isEmpty(), Tally::read);
        return tallies.stream().map(Tally::row).toList();
    }

    /** Gives each row an equal part of the budget, and what the small ones leave to the others, in further rounds. */
    private static void share(
            long budget, List<Tally> tallies, Predicate<Tally> wantsMore, ToLongBiFunction<Tally, Long> spend) {
        long left = budget;
        for (List<Tally> wanting = tallies.stream().filter(wantsMore).toList();
                left > 0 && !wanting.isEmpty();
                wanting = wanting.stream().filter(wantsMore).toList()) {
            for (int i = 0; i < wanting.size() && left > 0; i++) {
                left -= spend.applyAsLong(wanting.get(i), Math.max(1, left / (wanting.size() - i)));
            }
        }
    }

    /** What is known of one row so far. Both steps return what they have spent. */
    private final class Tally {
        private final KeyRange range;
        private final Queue<KeyVersion> unread = new ArrayDeque<>();
        private @Nullable KeyRange uncounted;
        private int keys;
        private int deleted;
        private long bytes;

        Tally(KeyRange range) {
            this.range = range;
            this.uncounted = range;
        }

        long count(long visitsMax) {
            int limit = (int) visitsMax;
            List<KeyVersion> found = some(Objects.requireNonNull(uncounted), limit + 1);
            List<KeyVersion> live = live(found, limit);
            int visited = Math.min(found.size(), limit);
            uncounted = found.size() > limit ? new KeyRange(found.get(limit).key(), range.end()) : null;
            keys += live.size();
            deleted += visited - live.size();
            unread.addAll(live);
            return visited;
        }

        long read(long bytesMax) {
            long before = bytes;
            while (!unread.isEmpty() && bytes - before < bytesMax) {
                bytes += bytes(unread.remove());
            }
            return bytes - before;
        }

        Row row() {
            boolean hasMore = uncounted != null;
            return new Row(range.key(), !range.isSingle(), keys, deleted, hasMore, bytes, hasMore || !unread.isEmpty());
        }
    }

    private static List<KeyVersion> live(List<KeyVersion> keys, int amongFirst) {
        return keys.stream().limit(amongFirst).filter(key -> key.version() > 0).toList();
    }

    private long bytes(KeyVersion version) {
        KeyValue kv = keyspace.load(version);
        return kv == null ? 0 : (long) kv.key().length() + kv.value().length();
    }

    private @Nullable Bytes first(Bytes prefix, Bytes from) {
        List<KeyVersion> first = some(rest(prefix, from), 1);
        return first.isEmpty() ? null : first.get(0).key();
    }

    private static KeyRange rest(Bytes prefix, Bytes from) {
        KeyRange all = KeyRange.prefixed(prefix);
        return from.compareTo(all.key()) > 0 ? new KeyRange(from, all.end()) : all;
    }

    private List<KeyVersion> some(KeyRange wanted, int limit) {
        List<KeyVersion> found = new ArrayList<>();
        VersionVisitor collect = version -> {
            found.add(version);
            return found.size() < limit;
        };
        for (int i = 0; i < ranges.size() && found.size() < limit; i++) {
            ranges.get(i).intersection(wanted).ifPresent(part -> visit(part, collect));
        }
        return found;
    }

    private void visit(KeyRange range, VersionVisitor visitor) {
        if (includesDeleted) {
            keyspace.visitWithDeleted(range, revision, visitor);
        } else {
            keyspace.visit(range, revision, visitor);
        }
    }
}
