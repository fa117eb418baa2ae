package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.member.consensus.snapshot.SnapshotAdoption;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Input;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Raft's side of the state machine: passes committed entries and confirmed reads to the current KeyspaceActor, and has
 * a received snapshot adopted when the log no longer reaches back to the machine.
 */
final class KeyspaceLink {
    private final MachineState machineState;
    private final ActorRef<GuardianCommand> guardian;
    private final Raft raft;
    private final Consumer<Input> step;
    private final ApplyFeed feed;
    private final SnapshotAdoption adoption;

    /** Null while a store is being opened or replaced. */
    private @Nullable ActorRef<KeyspaceCommand> keyspace;

    /** Index of the last snapshot that this incarnation has received. */
    private long received;

    /**
     * @param applied last index known to be applied
     * @param step passes an input to {@code raft} and carries out the result
     */
    KeyspaceLink(
            MachineState machineState,
            ActorRef<GuardianCommand> guardian,
            Raft raft,
            long applied,
            Consumer<Input> step) {
        this.machineState = machineState;
        this.guardian = guardian;
        this.raft = raft;
        this.step = step;
        this.feed = new ApplyFeed(applied);
        this.adoption = new SnapshotAdoption(guardian);
    }

    /** A KeyspaceActor has opened its store and says where to resume. */
    void connect(RaftCommand.ApplyFrom from) {
        if (from.applied() + 1 < raft.firstIndex()) {
            disconnect();
            adoption.begin(raft.firstIndex() - 1, raft);
        } else {
            keyspace = from.keyspace();
            step.accept(new Input.Loading(false));
            feed.restart(from.applied());
            discardSnapshots();
            readsConfirmed(); // some may have been confirmed meanwhile
        }
    }

    /** A store is being opened, or replaced by a snapshot. Entries and reads wait for the next {@link #connect}. */
    void disconnect() {
        feed.pause();
        keyspace = null;
        step.accept(new Input.Loading(true));
    }

    /** Call after each step of the core. */
    void stepped() {
        feed.committed(raft.released());
    }

    /** Call when a write of the journal has become durable. */
    void persisted() {
        adoption.advance(raft);
    }

    void sendEntries() {
        if (keyspace == null) {
            return;
        }
        for (List<Entry> batch = feed.nextBatch(raft); !batch.isEmpty(); batch = feed.nextBatch(raft)) {
            keyspace.tell(new KeyspaceCommand.Apply(batch));
        }
    }

    void batchApplied() {
        feed.confirmed();
    }

    void readsConfirmed() {
        if (keyspace != null) {
            keyspace.tell(KeyspaceCommand.ReadsConfirmed.INSTANCE);
        }
    }

    void snapshotReceived(long index) {
        received = index;
        discardSnapshots();
    }

    /** A snapshot beyond the commit index must be on the local disk: the journal must never name a missing one. */
    boolean isInstallable(Message.InstallSnapshot install) {
        return install.index() == received || install.index() <= raft.committed();
    }

    void snapshotAccepted(long index) {
        adoption.begin(index, raft);
        disconnect(); // the log now starts after the entry that the state machine needs next
    }

    /** Deletes obsolete snapshots, but not while one that the journal names has yet to be adopted. */
    private void discardSnapshots() {
        if (!adoption.isUnderWay() && raft.firstIndex() - 1 <= machineState.durableIndex()) {
            guardian.tell(new GuardianCommand.DiscardSnapshots(received));
        }
    }
}
