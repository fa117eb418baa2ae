package dev.akkad.server;

import dev.akkad.base.Bytes;
import dev.akkad.heap.HeapPlan;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.codec.EventCodec;
import dev.akkad.mvcc.HistoryCheck;
import dev.akkad.raft.HardState;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftEvent;
import dev.akkad.store.DataDir;
import dev.akkad.store.ReadProgress;
import dev.akkad.store.RestoreArea;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Builds a data directory from a snapshot file. Before the directory is moved into place, {@link HistoryCheck} verifies
 * its revision history in bounded memory, so a history with a gap fails the restore and not the member's start.
 */
public record Restore(Path file, boolean skipHashCheck, RestoreArea.Options options) {
    /** @return the revision at which the member will start */
    public long into(Path directory, RestoredMember member, ReadProgress progress) throws IOException {
        return into(
                skipHashCheck ? SnapshotFile.open(file) : SnapshotFile.openVerified(file, progress),
                directory,
                member,
                progress);
    }

    /** For a snapshot that is open already, and that {@link #file} only names. Closes it. */
    public long into(SnapshotFile snapshot, Path directory, RestoredMember member, ReadProgress progress)
            throws IOException {
        try (snapshot;
                RestoreArea area = new RestoreArea(directory, member.identity(), DataDir.Settings.standard())) {
            snapshot.check();
            long newest = area.fill(file, snapshot, member.members(), options, firstRecord(member), progress);
            long revision = Math.max(newest, check(snapshot, area));
            area.publish();
            return revision;
        }
    }

    private static Bytes firstRecord(RestoredMember member) {
        Membership voters = Membership.ofVoters(
                member.members().stream().map(MemberRecord::id).toList());
        return EventCodec.encode(List.of(new RaftEvent.SnapshotInstalled(
                RestoreArea.INDEX, RestoreArea.TERM, new HardState(RestoreArea.TERM, 0), voters)));
    }

    /** @return the revision of the last compaction, which is all that a state machine loaded without keys knows */
    private long check(SnapshotFile snapshot, RestoreArea area) throws IOException {
        try (CheckpointStore store = area.openStore()) {
            HistoryCheck.run(store, HeapPlan.ofThisProcess().historyCheckBytes());
            return snapshot.machine(false).revision();
        } catch (AssertionError | RuntimeException e) {
            // A broken invariant of the state machine, such as a gap in the history, on which a member would stop.
            throw new DamagedException(file + " holds a history that does not fit together: " + e.getMessage(), e);
        }
    }
}
