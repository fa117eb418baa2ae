package dev.akkad.sim.world;

import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.peer.codec.EventCodec;
import dev.akkad.raft.HardState;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftEvent;
import dev.akkad.store.RestoreArea;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.memory.DataDirectory;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/** Writes what a restore makes of a snapshot. */
public final class RestoredDisks {
    private RestoredDisks() {}

    /**
     * @param puts the snapshot's keys
     * @param parent the snapshot's history, as far as it names that
     */
    public static void fill(
            Disk empty, List<MemberRecord> members, List<Request.Op> puts, Lineage parent, Notes notes) {
        try {
            DataDirectory directory = empty.open();
            CheckpointStore store = directory.openStore();
            Machine machine = Machine.open(store, MachineSettings.DEFAULT);
            machine.bootstrapMembers(members);
            machine.apply(RestoreArea.INDEX, RestoreArea.TERM, new Request.Txn(List.of(), puts, List.of()));
            long snapshot = puts.stream()
                    .map(put -> ((Request.Put) put).key().utf8())
                    .toList()
                    .toString()
                    .hashCode();
            store.put(
                    MachineStore.Bucket.META,
                    LineageRecords.RECORD,
                    Lineage.restored(snapshot, machine.revision(), parent).encode());
            machine.applied();
            store.write(Objects.requireNonNull(store.seal()));
            List<RaftEvent> first = List.of(
                    new RaftEvent.SnapshotInstalled(
                            RestoreArea.INDEX,
                            RestoreArea.TERM,
                            new HardState(RestoreArea.TERM, 0),
                            Membership.ofVoters(
                                    members.stream().map(MemberRecord::id).toList())),
                    new RaftEvent.Committed(0, false, false, notes.encode()));
            directory
                    .journal()
                    .append(List.of(new JournalLog.Record(1, 0, EventCodec.encode(first))), RestoreArea.INDEX);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
