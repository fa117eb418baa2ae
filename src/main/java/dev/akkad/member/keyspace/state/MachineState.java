package dev.akkad.member.keyspace.state;

import dev.akkad.machine.Applied;
import dev.akkad.machine.Machine;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.store.records.CheckpointStore;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** The state machine and its store, as KeyspaceActor publishes them to other threads. Outlives every actor. */
public interface MachineState {
    /** The machine that serves reads, null until the first is published. */
    @Nullable
    Machine machine();

    /** The state machine of the current KeyspaceActor incarnation; the corruption check uses it before clients do. */
    @Nullable
    Machine opened();

    long appliedIndex();

    /** Those of the machines that have served reads. */
    AppliedTerms terms();

    /** The machine's store, null until KeyspaceActor has opened it, also after a snapshot was adopted. */
    @Nullable
    CheckpointStore store();

    /** Whether the initial corruption check has neither passed nor been skipped in this process. */
    boolean awaitsInitialCorruptionCheck();

    /** Whether the disk has so little space left that nothing may grow. */
    boolean spaceLow();

    /** Asks KeyspaceActor to write what is applied to the store now, instead of within a second. */
    void storeSoon();

    /** Sets the one listener, which runs on the applying thread. */
    void onStandbyChange(Runnable listener);

    /** Sets the one listener for entries that the cluster proposed itself. It runs on the applying thread. */
    void onClusterEntry(BiConsumer<EntryCodec.Decoded, Applied> listener);

    /** The same for every change of the membership, with the id of its request; 0 = {@code --force-new-cluster}. */
    void onMemberChange(ObjLongConsumer<MemberChange> listener);

    /** Index up to which the store on disk holds the machine, 0 = not open yet. */
    default long durableIndex() {
        CheckpointStore open = store();
        return open == null ? 0 : open.durableIndex();
    }

    /** Current revision of the store as applied here, 1 = empty. */
    default long revision() {
        Machine current = machine();
        return current == null ? 1 : current.revision();
    }

    /** −1 = never compacted. */
    default long compactRevision() {
        Machine current = machine();
        return current == null ? -1 : current.compactRevision();
    }

    default StandbyState standby() {
        Machine current = machine();
        return current == null ? StandbyState.INITIAL : current.standby();
    }

    /** As applied here; unknown until a store is open. */
    default Lineage lineage() {
        Machine current = opened();
        Machine serving = machine(); // a reopened machine may lack what its predecessor had applied
        if (serving != null && (current == null || current.appliedIndex() < serving.appliedIndex())) {
            return serving.lineage();
        }
        return current == null ? Lineage.UNKNOWN : current.lineage();
    }

    /** The protocol that all members support, according to the log. */
    default Protocol protocol() {
        Machine current = machine();
        return current == null ? Protocol.FIRST : current.protocol();
    }
}
