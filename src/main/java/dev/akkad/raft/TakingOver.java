package dev.akkad.raft;

import dev.akkad.base.Bytes;
import java.util.List;

/**
 * Makes this member the sole voter of a {@link Pair}, by one journal record. The new term exceeds any in which the
 * other member has led. The whole log is committed, because that member may have acknowledged any of it to a client.
 */
final class TakingOver extends Role {
    private final ConfigChange demotion;
    private long sequence = Long.MAX_VALUE;

    TakingOver(Core core, long peer, Bytes note) {
        super(core);
        this.demotion = new ConfigChange(ConfigChange.Type.ALONE, peer, note);
    }

    @Override
    void onEnter() {
        core.emit(new RaftEvent.TermStarted(core.term() + 1));
        core.emit(new RaftEvent.VoteCast(core.term(), core.id()));
        long index = core.log.lastIndex() + 1;
        Entry alone = new Entry(index, core.term(), Entry.Kind.CONFIG, demotion.encode());
        core.emit(new RaftEvent.EntriesAppended(List.of(alone)));
        core.noteCommit(index);
        sequence = core.durability.nextSequence();
    }

    @Override
    void onPersisted() {
        if (core.durability.persisted() >= sequence) {
            lead();
        }
    }

    private void lead() {
        core.commitTo(core.log.lastIndex());
        core.become(new Leader(core));
    }

    @Override
    RoleName name() {
        return RoleName.CANDIDATE;
    }

    @Override
    long leader() {
        return Core.NOBODY;
    }

    @Override
    boolean knowsLiveLeader() {
        return false;
    }

    @Override
    int ticksUntilDue() {
        return Integer.MAX_VALUE;
    }

    @Override
    void onTick() {}

    @Override
    void onAppendRequest(Message.AppendRequest request) {}

    @Override
    void onHeartbeat(Message.Heartbeat heartbeat) {}

    @Override
    void onInstallSnapshot(Message.InstallSnapshot snapshot) {}
}
