package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.lease.Lease;
import dev.akkad.lease.Leases;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.mvcc.KeyValueCodec;
import dev.akkad.mvcc.KeyVersion;
import dev.akkad.mvcc.Keyspace;
import dev.akkad.mvcc.RevisionHead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys as a tree, for people. A call visits a bounded number of keys, except for {@link #largestFolders};
 * it also steps over those that do not exist at its revision. Any thread may use it; a compaction that overtakes a call
 * makes its result incomplete.
 */
public final class KeyBrowser {
    public static final int ROWS_MAX = 200;

    /** Keys that one call visits to count or to sort, beside one seek for each row. */
    static final int VISITS_MAX = 10_000;

    private static final byte SEPARATOR = '/';
    private static final int FOLDERS_TRACKED_MAX = 10_000;

    /**
     * @param name the whole key, or a prefix that ends with the separator
     * @param keys in a folder; 0 = the row is a key
     * @param hasMore whether counting stopped at {@code keys}
     */
    public record Row(Bytes name, long keys, boolean hasMore) {}

    /** @param next where the following page begins; null = there is none */
    public record Page(List<Row> rows, @Nullable Bytes next) {}

    /** @param next where the following step begins; null = all is counted */
    public record Size(long keys, long bytes, @Nullable Bytes next) {}

    private final Keyspace keyspace;
    private final Leases leases;

    KeyBrowser(Keyspace keyspace, Leases leases) {
        this.keyspace = keyspace;
        this.leases = leases;
    }

    public long revision() {
        return keyspace.revision();
    }

    public long compactRevision() {
        return keyspace.compactRevision();
    }

    /** The keys and folders right below {@code prefix}, from {@code from} on. It seeks from each row to the next. */
    public Page list(Bytes prefix, Bytes from, long revision) {
        List<Row> found = new ArrayList<>();
        Bytes next = first(prefix, from, revision);
        while (next != null && found.size() < ROWS_MAX) {
            Bytes folder = folderOf(next, prefix.length());
            found.add(folder == null ? new Row(next, 0, false) : new Row(folder, 1, true));
            if (folder != null && KeyRange.prefixed(folder).isOpenEnded()) {
                return new Page(counted(found, revision), null);
            }
            next = first(
                    prefix,
                    folder == null
                            ? next.successor()
                            : KeyRange.prefixed(folder).end(),
                    revision);
        }
        return new Page(counted(found, revision), next);
    }

    private @Nullable Bytes first(Bytes prefix, Bytes from, long revision) {
        List<KeyVersion> first = some(prefix, from, revision, 1);
        return first.isEmpty() ? null : first.get(0).key();
    }

    private List<KeyVersion> some(Bytes prefix, Bytes from, long revision, int limit) {
        KeyRange all = KeyRange.prefixed(prefix);
        List<KeyVersion> found = new ArrayList<>();
        keyspace.visit(from.compareTo(all.key()) > 0 ? new KeyRange(from, all.end()) : all, revision, version -> {
            found.add(version);
            return found.size() < limit;
        });
        return found;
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

    /** Shares the visits among the folders; what a small one leaves goes to those after it. */
    private List<Row> counted(List<Row> rows, long revision) {
        long folders = rows.stream().filter(Row::hasMore).count();
        int visitsLeft = VISITS_MAX;
        List<Row> counted = new ArrayList<>();
        for (Row row : rows) {
            if (!row.hasMore()) {
                counted.add(row);
                continue;
            }
            int share = (int) (visitsLeft / folders--);
            int keys = some(row.name(), Bytes.EMPTY, revision, share + 1).size();
            visitsLeft -= Math.min(keys, share);
            counted.add(new Row(row.name(), Math.min(keys, share), keys > share));
        }
        return counted;
    }

    /** A key's last changes up to {@code revision}, newest first; a deletion has version 0. */
    public List<KeyVersion> history(Bytes key, long revision, int limit) {
        return keyspace.changes(key, revision, limit);
    }

    /** One step of adding up the keys and values below {@code prefix}. */
    public Size size(Bytes prefix, Bytes from, long revision) {
        List<KeyVersion> keys = some(prefix, from, revision, ROWS_MAX + 1);
        List<KeyVersion> taken = keys.subList(0, Math.min(keys.size(), ROWS_MAX));
        long bytes =
                taken.stream().map(keyspace::load).mapToLong(KeyBrowser::bytes).sum();
        return new Size(
                taken.size(), bytes, keys.size() > ROWS_MAX ? keys.get(ROWS_MAX).key() : null);
    }

    private static long bytes(@Nullable KeyValue kv) {
        return kv == null ? 0 : (long) kv.key().length() + kv.value().length();
    }

    /**
     * The folders, two levels deep, with the most bytes in keys, values and their history; largest first. It reads the
     * head of every revision, but no value.
     */
    public List<Map.Entry<Bytes, Long>> largestFolders(int limit) {
        Map<Bytes, Long> sizes = new HashMap<>();
        long compacted = keyspace.compactRevision();
        keyspace.heads(head -> {
            Bytes key = KeyValueCodec.decodeWithoutValue(head.withoutValue()).key();
            if (!key.isEmpty() && (head.revision().main() > compacted || isVisible(key, head, compacted))) {
                Bytes folder = topFolder(key);
                sizes.merge(
                        sizes.size() < FOLDERS_TRACKED_MAX || sizes.containsKey(folder) ? folder : Bytes.EMPTY,
                        (long) key.length() + head.valueLength(),
                        Long::sum);
            }
            return true;
        });
        return sizes.entrySet().stream()
                .sorted(Map.Entry.<Bytes, Long>comparingByValue().reversed())
                .limit(limit)
                .toList();
    }

    private boolean isVisible(Bytes key, RevisionHead head, long revision) {
        KeyVersion version = keyspace.find(key, revision);
        return version != null && version.revision().equals(head.revision());
    }

    private static Bytes topFolder(Bytes key) {
        Bytes first = folderOf(key, 1); // a leading separator begins no level
        Bytes second = first == null ? null : folderOf(key, first.length());
        return second != null ? second : Objects.requireNonNullElse(first, key);
    }

    public @Nullable Lease lease(long id) {
        return leases.find(id);
    }

    /** A live view. */
    public Set<Bytes> leaseKeys(long id) {
        return leases.keysView(id);
    }

    /** The name of the lock or election in which a key of this lease is a seat; null if it is none. */
    public static @Nullable Bytes queueOf(Bytes key, long lease) {
        byte[] suffix = Bytes.utf8("/" + Long.toHexString(lease)).unsafeArray();
        int at = key.length() - suffix.length;
        return at > 0 && Arrays.equals(key.unsafeArray(), at, key.length(), suffix, 0, suffix.length)
                ? Bytes.wrap(Arrays.copyOf(key.unsafeArray(), at + 1))
                : null;
    }

    /**
     * The seats below a lock's or an election's prefix, the holder first; null if they are too many to tell the holder.
     *
     * @param queues how many share the visits
     */
    public @Nullable List<KeyVersion> seats(Bytes prefix, int queues) {
        int share = VISITS_MAX / queues;
        List<KeyVersion> seats = some(prefix, Bytes.EMPTY, keyspace.revision(), share + 1);
        seats.sort(Comparator.comparingLong(KeyVersion::createRevision));
        return seats.size() > share ? null : seats;
    }
}
