package dev.akkad.server;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.mvcc.HistoryCheck;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.peer.codec.EventCodec;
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
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Builds a data directory from a snapshot file. Before the directory is moved into place, {@link HistoryCheck} verifies
 * its revision history in bounded memory, so a history with a gap fails the restore and not the member's start.
 *
 * @param settled the keys of the objections about which the member's first start need not ask
 */
public record Restore(Path file, boolean skipHashCheck, RestoreArea.Options options, Set<Long> settled) {
    public Restore(Path file, boolean skipHashCheck, RestoreArea.Options options) {
        this(file, skipHashCheck, options, Set.of());
    }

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
            long newest = area.fill(file, snapshot, member.members(), options, firstRecord(member, snapshot), progress);
            long revision = Math.max(newest, check(snapshot, area));
            area.publish();
            return revision;
        }
    }

    private Bytes firstRecord(RestoredMember member, SnapshotFile snapshot) throws IOException {
        Membership voters = Membership.ofVoters(
                member.members().stream().map(MemberRecord::id).toList());
        return EventCodec.encode(List.of(
                new RaftEvent.SnapshotInstalled(
                        RestoreArea.INDEX, RestoreArea.TERM, new HardState(RestoreArea.TERM, 0), voters),
                new RaftEvent.Committed(
                        0, false, false, notes(snapshot.members()).encode())));
    }

    /** Clusters from one template share their members' ids, so those count only where no history is known. */
    private Notes notes(List<MemberRecord> former) {
        return Notes.NONE.with(new Notes.Restore(
                ThreadLocalRandom.current().nextLong(),
                options.standby(),
                options.parent().hasId()
                        ? Set.of()
                        : former.stream().map(MemberRecord::id).collect(Collectors.toSet()),
                former.stream().flatMap(member -> member.peerUrls().stream()).toList(),
                settled));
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
