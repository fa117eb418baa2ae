package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * Ties restored data to the cluster that they came from. The cluster gave a hash only before the snapshot, and later
 * compactions remove records that it covers. So the backup is replayed once more, with its SHA-256 sums and without its
 * index, and that history must have both the cluster's hash and the hash of the restored data.
 *
 * @param time when the backup received the restored state
 * @param clusterHashAt the revision of the cluster's hash; empty if a compaction came between it and its snapshot
 */
public record RestoreCheck(Instant time, OptionalLong clusterHashAt) {
    /**
     * @param point with the snapshot that the restore really began with
     * @param restored the hash of the restored data at their newest revision
     */
    public static RestoreCheck of(Replay replay, Points.Point point, HashKVResponse restored) throws IOException {
        Name snapshot = point.snapshot();
        HashKVResponse recorded = replay.repository().wholeHeader(snapshot).getHash();
        try (History history = replay.open(snapshot, true)) {
            boolean isComparable = history.covers(recorded);
            if (isComparable && !history.matches(recorded)) {
                throw new DamagedException(
                        snapshot + " differs from the cluster's hash at revision " + recorded.getHashRevision());
            }
            replay.extend(history, snapshot, point.revision(), true, name -> {});
            if (restored.getHashRevision() != point.revision() || !history.matches(restored)) {
                throw new DamagedException("the restored data, of revision %d, differ from revision %d of the backup"
                        .formatted(restored.getHashRevision(), point.revision()));
            }
            return new RestoreCheck(
                    history.arrival().orElse(snapshot.time()),
                    isComparable ? OptionalLong.of(recorded.getHashRevision()) : OptionalLong.empty());
        }
    }
}
