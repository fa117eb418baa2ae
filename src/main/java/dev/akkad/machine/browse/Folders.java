package dev.akkad.machine.browse;

import dev.akkad.base.Bytes;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.mvcc.KeyVersion;
import dev.akkad.mvcc.Keyspace;
import dev.akkad.mvcc.VersionVisitor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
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
    static @Nullable Bytes folderOf(Bytes key, int start) {
        for (int i = start; i < key.length(); i++) {
            if (key.at(i) == SEPARATOR) {
                return Bytes.wrap(Arrays.copyOf(key.unsafeArray(), i + 1));
            }
        }
        return null;
    }

    /** Shares the visits and the reads among the rows; what a small one leaves goes to those after it. */
    private List<Row> measured(List<KeyRange> found) {
        long foldersLeft = found.stream().filter(range -> !range.isSingle()).count();
        int visitsLeft = VISITS_MAX;
        long bytesLeft = READ_BYTES_MAX;
        List<Row> rows = new ArrayList<>();
        for (KeyRange range : found) {
            int visits = range.isSingle() ? 1 : (int) (visitsLeft / foldersLeft--);
            Row row = measure(range, visits, bytesLeft / (found.size() - rows.size()));
            visitsLeft -= row.isFolder() ? row.keys() + row.deleted() : 0;
            bytesLeft -= row.bytes();
            rows.add(row);
        }
        return rows;
    }

    private Row measure(KeyRange range, int visitsMax, long bytesMax) {
        List<KeyVersion> keys = some(range, visitsMax + 1);
        List<KeyVersion> live = live(keys, visitsMax);
        int deleted = Math.min(keys.size(), visitsMax) - live.size();
        boolean hasMore = keys.size() > visitsMax;
        Iterator<KeyVersion> unread = live.iterator();
        long bytes = 0;
        while (unread.hasNext() && bytes < bytesMax) {
            bytes += bytes(unread.next());
        }
        return new Row(
                range.key(), !range.isSingle(), live.size(), deleted, hasMore, bytes, hasMore || unread.hasNext());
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
