package dev.akkad.sim.invariants;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Commit;
import dev.akkad.sim.report.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Every revision, as the first member to apply it produced it. All other members must produce the same, also when they
 * reapply it after a restart. Compaction removes nothing from this history.
 */
public final class RevisionHistory {
    private record Change(boolean tombstone, Bytes encoded) {}

    private final Findings findings;
    private final LongSupplier clock;
    private final TreeMap<Revision, Change> changes = new TreeMap<>();
    private final TreeSet<String> alive = new TreeSet<>();
    private final Map<Long, Long> madeAtNanos = new TreeMap<>();

    public RevisionHistory(Findings findings, LongSupplier clock) {
        this.findings = findings;
        this.clock = clock;
    }

    public void revised(String member, Revision revision, boolean tombstone, Bytes encoded) {
        Change change = new Change(tombstone, encoded);
        Change known = changes.putIfAbsent(revision, change);
        if (known == null) {
            String key = KeyValueCodec.decode(encoded).key().utf8();
            if (tombstone) {
                alive.remove(key);
            } else {
                alive.add(key);
            }
            madeAtNanos.putIfAbsent(revision.main(), clock.getAsLong());
        } else if (!known.equals(change)) {
            findings.add(
                    Findings.Kind.SAFETY,
                    "the members disagree about revision %d: on %s it is %s, but it was first applied as %s"
                            .formatted(revision.main(), member, text(change), text(known)));
        }
    }

    private static String text(Change change) {
        KeyValue kv = KeyValueCodec.decode(change.encoded());
        if (change.tombstone()) {
            return "the delete of " + kv.key().utf8();
        }
        String value = kv.value().utf8();
        return "the put of %s = %s (version %d, created at %d%s)"
                .formatted(
                        kv.key().utf8(),
                        value.matches("\\p{Print}{1,40}")
                                ? value
                                : "a " + kv.value().length() + "-byte value",
                        kv.version(),
                        kv.createRevision(),
                        kv.lease() == 0 ? "" : ", with lease " + Long.toHexString(kv.lease()));
    }

    /** The highest revision of any member; 1 if nothing was written. */
    public long last() {
        return changes.isEmpty() ? 1 : changes.lastKey().main();
    }

    /** What one revision changed, in order; a deletion has version 0. */
    public List<KeyValue> changesAt(long revision) {
        List<KeyValue> found = new ArrayList<>();
        for (Change change : changes.subMap(new Revision(revision, 0), new Revision(revision + 1, 0))
                .values()) {
            KeyValue kv = KeyValueCodec.decode(change.encoded());
            found.add(change.tombstone() ? new KeyValue(kv.key(), 0, revision, 0, Bytes.EMPTY, 0) : kv);
        }
        return found;
    }

    /** Whether no key with this prefix exists at the last revision. */
    public boolean isWithout(String prefix) {
        return alive.isEmpty() || !alive.tailSet(prefix).stream().anyMatch(key -> key.startsWith(prefix));
    }

    /** When the revision was first applied. */
    public long madeAtNanos(long revision) {
        return madeAtNanos.getOrDefault(revision, 0L);
    }

    /** Everything that was committed, from revision 2 on. */
    public List<Commit> commits() {
        List<Commit> commits = new ArrayList<>();
        List<Action.Change> current = new ArrayList<>();
        long revision = 0;
        for (Map.Entry<Revision, Change> entry : changes.entrySet()) {
            if (entry.getKey().main() != revision && revision > 0) {
                commits.add(new Commit(revision, List.copyOf(current)));
                current.clear();
            }
            revision = entry.getKey().main();
            KeyValue kv = KeyValueCodec.decode(entry.getValue().encoded());
            current.add(
                    entry.getValue().tombstone()
                            ? new Action.Delete(kv.key().utf8())
                            : new Action.Put(kv.key().utf8(), kv.value().utf8()));
        }
        if (revision > 0) {
            commits.add(new Commit(revision, List.copyOf(current)));
        }
        return commits;
    }

    /** Every put by its revision, including the lease that it attached its key to. */
    public Map<Revision, KeyValue> puts() {
        Map<Revision, KeyValue> puts = new TreeMap<>();
        changes.forEach((revision, change) -> {
            if (!change.tombstone()) {
                puts.put(revision, KeyValueCodec.decode(change.encoded()));
            }
        });
        return puts;
    }
}
