package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keyspace with its history. One thread writes; any thread may read at a fixed revision.
 *
 * <p>To write, call {@link #begin}, any number of {@link #put} and {@link #delete}, then {@link #end}. All changes of a
 * request get main = revision + 1 and sub 0, 1, 2 …; readers see none of them until {@code end} publishes the new
 * revision.
 *
 * <p>To read, get {@link #compactRevision} first, then {@link #revision}, then read at that revision or an older one.
 * If {@link #retainedRevision} has not passed that revision afterwards, the result is complete; otherwise a compaction
 * may have deleted parts of it and the reader must retry. The writer needs none of this.
 */
public final class Keyspace {
    /** Revision of a store that nothing was ever written to. */
    public static final long EMPTY_REVISION = 1;
    /** Compact revision of a store that was never compacted. */
    public static final long NEVER_COMPACTED = -1;

    /** A request that deletes keys lists at most this many of its changes. */
    public static final int LISTED_EVENTS_MAX = 4096;

    /** And at least this many, however long their keys. */
    public static final int LISTED_EVENTS_MIN = 16;

    private static final int LISTED_KEY_BYTES_MAX = 1 << 20;

    private static final KeyRange EVERYTHING = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);

    /** Published once per request, so that readers always see a consistent pair. */
    private record Published(long revision, long liveKeys, long liveBytes) {}

    private final RevisionStore store;
    private final KeyIndex index;
    private final Bumps bumps;
    private final KeyspaceHasher hasher;
    private final IndexCache indexCache;
    private volatile Published published;
    private volatile long compactRevision;
    private volatile long retainedRevision;
    private volatile long lastDeleteRevision;

    private SizeListener sizes = SizeListener.NONE;
    private @Nullable Compaction compaction;
    private long removedRevisions;
    private volatile long finishedCompactRevision;
    private long liveKeys;
    private long liveBytes;
    private long puts;
    private long deletes;

    // Of the running request.
    private List<Event> events = new ArrayList<>();
    private int changes;
    private long deletedKeyBytes;

    Keyspace(
            RevisionStore store,
            KeyIndex index,
            Bumps bumps,
            long revision,
            long liveKeys,
            long liveBytes,
            Compacted compacted) {
        this.store = store;
        this.index = index;
        this.bumps = bumps;
        this.hasher = new KeyspaceHasher(index, bumps, store);
        this.indexCache = new IndexCache(store, index);
        this.published = new Published(revision, liveKeys, liveBytes);
        this.liveKeys = liveKeys;
        this.liveBytes = liveBytes;
        this.compactRevision = compacted.revision();
        this.retainedRevision = compacted.revision();
        this.lastDeleteRevision = index.size() > liveKeys ? revision : 0;
        this.finishedCompactRevision = compacted.finishedRevision();
    }

    /**
     * The progress of compaction.
     *
     * @param revision reads below it are rejected; {@link #NEVER_COMPACTED} = none
     * @param finishedRevision the store is cleaned up to here; lower while deletions are in progress
     */
    public record Compacted(long revision, long finishedRevision) {
        public static final Compacted NEVER = new Compacted(NEVER_COMPACTED, NEVER_COMPACTED);
    }

    /** Rebuilds the index from the store. */
    public static Keyspace open(RevisionStore store, Compacted compacted, LoadListener loaded) {
        return open(store, compacted, loaded, () -> Long.MAX_VALUE);
    }

    /**
     * @param room the bytes of heap that the index may take
     * @throws dev.akkad.base.HeapTooSmallException if it needs more
     */
    public static Keyspace open(RevisionStore store, Compacted compacted, LoadListener loaded, LongSupplier room) {
        return KeyspaceLoader.load(
                store, compacted, loaded, room, Math.min(KeyspaceLoader.RUN_BYTES, room.getAsLong() / 32));
    }

    // Any thread.

    /** The newest revision that readers may see. */
    public long revision() {
        return published.revision();
    }

    /** Revisions below this one are gone; it itself is readable. */
    public long compactRevision() {
        return compactRevision;
    }

    /**
     * Nothing that a reader at this revision or a later one sees has been removed. It lags behind the compact revision
     * while reads hold a compaction back.
     */
    public long retainedRevision() {
        return retainedRevision;
    }

    /** Whether the newest revision may have tombstones, which no compaction removes. */
    public boolean endsWithDelete() {
        return lastDeleteRevision >= revision();
    }

    /** Frees the index; every later use of it throws. */
    public void release() {
        index.release();
    }

    /** The last compaction whose removal is complete. */
    public long finishedCompactRevision() {
        return finishedCompactRevision;
    }

    public IndexCache indexCache() {
        return indexCache;
    }

    /** Live keys at {@link #revision}. */
    public long liveKeys() {
        return published.liveKeys();
    }

    /** About what those keys take in the store, without their history. */
    public long liveBytes() {
        return published.liveBytes();
    }

    /** Live keys, and deleted ones that no compaction has removed. */
    public long indexedKeys() {
        return index.size();
    }

    public @Nullable KeyVersion find(Bytes key, long revision) {
        KeyHistory history = index.find(key);
        return history == null ? null : history.versionAt(revision);
    }

    /** The last {@code limit} changes of a key up to {@code revision}, newest first; a deletion has version 0. */
    public List<KeyVersion> changes(Bytes key, long revision, int limit) {
        KeyHistory history = index.find(key);
        return history == null ? List.of() : history.changes(revision, limit);
    }

    /** Visits the versions of {@code range} at {@code revision} in key order, until the visitor returns false. */
    public void visit(KeyRange range, long revision, VersionVisitor visitor) {
        index.visit(range, revision, visitor);
    }

    /** Like {@link #visit}, and gives a deleted key as its deletion, with version 0, until that is compacted. */
    public void visitWithDeleted(KeyRange range, long revision, VersionVisitor visitor) {
        index.visitWithDeleted(range, revision, visitor);
    }

    public long count(KeyRange range, long revision) {
        if (range.equals(EVERYTHING)) {
            Published now = published;
            if (now.revision() == revision) {
                return now.liveKeys();
            }
        }
        return index.count(range, revision);
    }

    /** The whole version from the store, or null when a compaction removed it after it was found in the index. */
    public @Nullable KeyValue load(KeyVersion version) {
        Bytes encoded = stored(version);
        return encoded == null ? null : KeyValueCodec.decode(encoded);
    }

    /** The same, still encoded by {@link KeyValueCodec}. */
    public @Nullable Bytes stored(KeyVersion version) {
        Bytes encoded = store.revision(version.revision());
        if (encoded == null) {
            Checks.check(
                    compactRevision >= version.modRevision(),
                    "revision %s is missing in the store (compact revision %d)",
                    version.revision(),
                    compactRevision);
        }
        return encoded;
    }

    /** The length of {@link #stored}, without reading it; 0 if that is null. */
    public int storedLength(KeyVersion version) {
        return store.length(version.revision());
    }

    public RecentLists recentLists() {
        return store.recentLists();
    }

    public @Nullable KeyValue get(Bytes key, long revision) {
        KeyVersion version = find(key, revision);
        return version == null ? null : load(version);
    }

    /** The version that {@code event} replaced; null if the event created the key or that version is compacted. */
    public @Nullable KeyValue before(Event event) {
        KeyVersion replaced = replaced(event, compactRevision);
        return replaced == null ? null : load(replaced);
    }

    /** The same without reading it, for a reader to which the revisions below {@code oldest} are compacted. */
    public @Nullable KeyVersion replaced(Event event, long oldest) {
        long revision = event.kv().modRevision() - 1;
        return event.isCreate() || revision < oldest ? null : find(event.kv().key(), revision);
    }

    /**
     * Visits the published changes from {@code from} on, with main &lt; {@code toMain}, until the visitor returns
     * false. Those below {@link #retainedRevision} may be missing.
     */
    public void events(Revision from, long toMain, Predicate<Event> visitor) {
        store.scanRevisionsFrom(from, Math.min(toMain, revision() + 1), (at, tombstone, encoded) -> {
            KeyValue kv = KeyValueCodec.decode(encoded);
            return KeyValueCodec.isBlank(encoded)
                    || visitor.test(tombstone ? Deleted.event(kv.key(), at) : new Event(Event.Type.PUT, kv, at));
        });
    }

    /**
     * Visits the stored puts of an interval that a reader at {@code oldest} or later sees, without reading them.
     *
     * @param mayOmitSingles whether keys that were put only once may be left out
     */
    public void visitSizes(KeyRange range, long oldest, boolean mayOmitSingles, SizeVisitor visitor) {
        index.visitHistories(range, mayOmitSingles, sizesOfPuts(oldest, visitor));
    }

    private Consumer<KeyHistory> sizesOfPuts(long oldest, SizeVisitor visitor) {
        long newest = revision();
        return history -> {
            int single = history.sizeOfSinglePut();
            history.visitPuts(oldest, newest, (put, isLive) -> {
                int bytes = single > 0 ? single : store.recordBytes(put.revision());
                if (bytes > 0) { // A compaction that is under way takes a put out of the index last.
                    visitor.visit(put, bytes, isLive);
                }
            });
        };
    }

    /** The index keeps the size of a record exactly up to 8 KiB, and rounds it down by at most 0.03 % above that. */
    public static int asKept(int recordBytes) {
        return KeyHistory.asKept(recordBytes);
    }

    /** Whether a reader at {@code revision} finds any key that this revision did not delete first. */
    public boolean anySurvives(long revision) {
        return index.anySurvives(EVERYTHING, revision);
    }

    /** How many restores and promotions have bumped the revision. */
    public int bumps() {
        return bumps.countUpTo(Long.MAX_VALUE);
    }

    /** The hash of the history up to {@code revision}; null if that is compacted. */
    public @Nullable KeyspaceHash hash(long revision) {
        return hasher.hash(this, revision);
    }

    /** The hash of the history as the compaction at {@code revision} finds it, before it deletes anything. */
    public KeyspaceHash hashOfCompaction(long previous, long revision) {
        return hasher.hashOfCompaction(this, previous, revision);
    }

    // Writer thread only.

    /** Counts all stored puts of an interval. */
    public void countSizes(KeyRange range, SizeCounter counter) {
        index.countSizes(
                range,
                counter,
                sizesOfPuts(0, (put, bytes, isLive) -> counter.count(put.key().length(), bytes, isLive)));
    }

    /** Sets the one listener. */
    public void listen(SizeListener listener) {
        sizes = listener;
    }

    public void begin() {
        if (!events.isEmpty()) {
            throw new AssertionError(
                    "the request at revision " + writeRevision() + " was not ended: " + changes + " changes");
        }
    }

    /** The revision that reads inside the running request see: the next one after its first change. */
    public long writeRevision() {
        return published.revision() + (events.isEmpty() ? 0 : 1);
    }

    public KeyValue put(Bytes key, Bytes value, long lease) {
        Revision revision = nextRevision();
        KeyHistory history = index.find(key);
        boolean isNew = history == null;
        if (history == null) {
            history = KeyHistory.createdAt(key, revision);
            liveKeys++;
        } else {
            liveKeys += history.isLive() ? 0 : 1;
            index.append(history, revision, false);
        }
        KeyVersion version = history.newest();
        KeyValue kv =
                new KeyValue(history.key(), version.createRevision(), revision.main(), version.version(), value, lease);
        Bytes encoded = KeyValueCodec.encode(kv);
        store.putRevision(revision, false, encoded);
        resize(history, key, RevisionCodec.LENGTH + encoded.length());
        if (isNew) {
            index.add(history); // with its size
        }
        if (value.length() >= Bytes.SHARED_BYTES_MIN) {
            // The given value may retain a whole batch of entries. The event shares the store's copy instead.
            Bytes stored = KeyValueCodec.valueIn(encoded, kv);
            kv = new KeyValue(kv.key(), kv.createRevision(), kv.modRevision(), kv.version(), stored, lease);
        }
        if (events.size() == changes++) {
            events.add(new Event(Event.Type.PUT, kv, revision));
        }
        puts++;
        return kv;
    }

    /** Deletes a key. @return whether it existed */
    public boolean delete(Bytes key) {
        KeyHistory history = index.find(key);
        if (history == null || !history.isLive()) {
            return false;
        }
        Revision revision = nextRevision();
        index.append(history, revision, true);
        liveKeys--;
        resize(history, key, 0);
        store.putRevision(revision, true, KeyValueCodec.encodeTombstone(key));
        deletedKeyBytes += key.length();
        if (changes < (deletedKeyBytes > LISTED_KEY_BYTES_MAX ? LISTED_EVENTS_MIN : LISTED_EVENTS_MAX)) {
            events.add(Deleted.event(history.key(), revision));
        }
        changes++;
        deletes++;
        lastDeleteRevision = revision.main();
        return true;
    }

    private void resize(KeyHistory history, Bytes key, int bytes) {
        sizes.onChanged(key, (int) history.liveBytes(), bytes);
        liveBytes += history.resize(bytes);
    }

    /**
     * Ends the request and publishes it to readers. Returns its changes in sub-revision order; of a large delete only
     * the first, and {@link #events} has them all.
     */
    public List<Event> end() {
        if (events.isEmpty()) {
            return List.of();
        }
        List<Event> listed = List.copyOf(events);
        changes = 0;
        deletedKeyBytes = 0;
        // A new list, so that the capacity of the largest request is not retained.
        events = new ArrayList<>();
        published = new Published(published.revision() + 1, liveKeys, liveBytes);
        return listed;
    }

    /** Since the keyspace was opened. */
    public long puts() {
        return puts;
    }

    public long deletes() {
        return deletes;
    }

    public IndexSize indexSize() {
        return index.heapSize();
    }

    /** Skips revisions, as etcd's restore does: with a record that has no key. Compact at the new revision next. */
    public void bump(long revisions) {
        long next = published.revision() + revisions;
        store.putRevision(new Revision(next, 0), false, Bytes.EMPTY);
        bumps.add(next);
        published = new Published(next, liveKeys, liveBytes);
    }

    private Revision nextRevision() {
        return new Revision(published.revision() + 1, changes);
    }

    // Compaction; also writer thread only.

    /** Hides history below {@code revision} from readers at once; {@link #compactSome} deletes it in steps. */
    public void compact(long revision) {
        Checks.check(
                revision > compactRevision,
                "compaction at %d is not above the compact revision %d",
                revision,
                compactRevision);
        Checks.check(revision <= revision(), "compaction at %d is above the current revision %d", revision, revision());
        compactRevision = revision;
    }

    /**
     * Removes up to about {@code revisionsMax} revisions. Deletions run for one compaction at a time; then the next
     * pass does all later ones together.
     *
     * @param upTo the revision of the last compaction that may delete
     * @return whether there is more to do, up to there
     */
    public boolean compactSome(int revisionsMax, long upTo) {
        long target = Math.min(upTo, compactRevision);
        if (compaction == null) {
            if (target <= finishedCompactRevision) {
                return false;
            }
            retainedRevision = Math.max(retainedRevision, target);
            compaction = new Compaction(index, store, target, index.size() > liveKeys);
        }
        long removedBefore = compaction.removed();
        boolean isFinished = !compaction.step(revisionsMax, sizes);
        removedRevisions += compaction.removed() - removedBefore;
        if (isFinished) {
            finishedCompactRevision = compaction.revision();
            compaction = null;
        }
        return !isFinished || finishedCompactRevision < target;
    }

    public long removingUpTo() {
        return compaction == null ? finishedCompactRevision : compaction.revision();
    }

    /** Those that are objects, and that a compaction must visit. */
    long unsettledKeys() {
        return index.unsettled().size();
    }

    /** The number of revisions that {@link #compactSome} has deleted so far. */
    public long removedRevisions() {
        return removedRevisions;
    }

    /**
     * The part of each revision in [from, to) that has all its changes of a range, in order, by the index alone. Empty
     * if there are more keys or revisions.
     */
    public Optional<Collection<RevisionPart>> changedParts(
            KeyRange range, long from, long to, long keysMax, int revisionsMax) {
        return index.changedParts(range, from, to, keysMax, revisionsMax);
    }
}
