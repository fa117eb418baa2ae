package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.akkad.member.consensus.OverflowCommand.Keep;
import dev.akkad.member.consensus.OverflowCommand.Read;
import dev.akkad.member.consensus.OverflowCommand.Stop;
import dev.akkad.member.consensus.OverflowReply.Found;
import dev.akkad.member.consensus.OverflowReply.Plain;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.state.MachineState;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.LogOverflow;
import java.io.IOException;

/**
 * Stores entries that the leader must drop from memory while a follower still needs them after its snapshot, and reads
 * them back for that follower. On a disk error it stops, and the follower gets another snapshot.
 */
final class OverflowKeeper extends AbstractBehavior<OverflowCommand> {

    private final ActorRef<RaftCommand> owner;
    private final LogOverflow overflow;

    static Behavior<OverflowCommand> create(MachineState machineState, ActorRef<RaftCommand> owner) {
        return Behaviors.setup(context -> {
            CheckpointStore store = machineState.store();
            if (store == null) {
                owner.tell(new RaftMember.FromOverflow(Plain.LOST));
                return Behaviors.stopped();
            }
            try {
                return new OverflowKeeper(context, owner, store.overflow());
            } catch (IOException e) {
                return lost(context, owner, e);
            }
        });
    }

    private OverflowKeeper(ActorContext<OverflowCommand> context, ActorRef<RaftCommand> owner, LogOverflow overflow) {
        super(context);
        this.owner = owner;
        this.overflow = overflow;
    }

    @Override
    public Receive<OverflowCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Keep.class, this::onKeep)
                .onMessage(Read.class, this::onRead)
                .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
                .onSignal(PostStop.class, stop -> {
                    overflow.close();
                    return this;
                })
                .build();
    }

    private Behavior<OverflowCommand> onKeep(Keep keep) {
        try {
            overflow.append(keep.termBefore(), keep.entries());
            owner.tell(new RaftMember.FromOverflow(Plain.KEPT));
            return this;
        } catch (IOException e) {
            return lost(getContext(), owner, e);
        }
    }

    private Behavior<OverflowCommand> onRead(Read read) {
        try {
            Found found = new Found(read.to(), read.after(), overflow.after(read.after()));
            owner.tell(new RaftMember.FromOverflow(found));
            return this;
        } catch (IOException e) {
            return lost(getContext(), owner, e);
        }
    }

    private static Behavior<OverflowCommand> lost(
            ActorContext<OverflowCommand> context, ActorRef<RaftCommand> owner, IOException failure) {
        context.getLog().warn("cannot store log entries on disk for a lagging follower: {}", failure.getMessage());
        owner.tell(new RaftMember.FromOverflow(Plain.LOST));
        return Behaviors.stopped();
    }
}
