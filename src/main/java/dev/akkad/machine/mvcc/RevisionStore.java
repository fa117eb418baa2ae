package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores the bytes of each revision.
 *
 * <p>One thread writes; any thread may read. A put is visible immediately and becomes durable later (see
 * {@code MachineStore}). Values are encoded by {@link KeyValueCodec}, exactly as in etcd, so that hashes and
 * snapshots match etcd's.
 */
public interface RevisionStore {
    /** Stages a revision above all earlier ones. @param tombstone whether it is a delete, which has only the key */
    void putRevision(Revision revision, boolean tombstone, Bytes encodedKeyValue);

    /** Stages the removal of a revision by compaction. */
    void deleteRevision(Revision revision, boolean tombstone);

    /** The stored bytes of one put revision, or null when compaction removed it. */
    @Nullable
    Bytes revision(Revision revision);

    /** The length of those bytes, or 0. A store on disk knows it without reading them. */
    default int length(Revision revision) {
        Bytes stored = revision(revision);
        return stored == null ? 0 : stored.length();
    }

    /** The same with the revision's own bytes, which is the size that the index keeps of a put. */
    default int recordBytes(Revision revision) {
        int length = length(revision);
        return length == 0 ? 0 : RevisionCodec.LENGTH + length;
    }

    /**
     * For a store that copies each record from disk. One in memory has nothing to gain, and the number of its reads,
     * at which a simulation injects faults, must not depend on the garbage collector.
     */
    default RecentLists recentLists() {
        return RecentLists.NONE;
    }

    /** A store in memory has none. */
    default Optional<IndexCacheStorage> indexCacheStorage() {
        return Optional.empty();
    }

    /**
     * Visits the revisions with {@code fromMain} ≤ main &lt; {@code toMain} in ascending order, staged ones included,
     * as of some moment during the call, until the visitor returns false.
     */
    void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor);

    /** The same from the middle of a main revision, which may have millions of changes. */
    default void scanRevisionsFrom(Revision from, long toMain, RevisionVisitor visitor) {
        scanRevisions(
                from.main(),
                toMain,
                (at, tombstone, encoded) -> at.compareTo(from) < 0 || visitor.visit(at, tombstone, encoded));
    }

    /** Like {@link #scanRevisions}, without the values, which a store on disk then does not read. */
    default void scanHeads(long fromMain, long toMain, Predicate<RevisionHead> visitor) {
        scanRevisions(
                fromMain, toMain, (at, tombstone, encoded) -> visitor.test(RevisionHead.of(at, tombstone, encoded)));
    }

    /**
     * Like {@link #scanHeads}, without the keys. After scattered writes, a compaction's hash scans nearly all
     * revisions, so a store on disk answers this from memory.
     */
    default void scanChecksums(long fromMain, long toMain, ChecksumVisitor visitor) {
        scanHeads(fromMain, toMain, head -> {
            visitor.visit(head);
            return true;
        });
    }

    /** Receives one stored revision. */
    @FunctionalInterface
    interface RevisionVisitor {
        /** @return whether to go on */
        boolean visit(Revision revision, boolean tombstone, Bytes encodedKeyValue);
    }
}
