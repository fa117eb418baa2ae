package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.raft.Entry;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.LogOverflow;
import java.io.IOException;
import java.util.List;

/**
 * Stores entries that the leader must drop from memory while a follower still needs them after its snapshot, and reads
 * them back for that follower. On a disk error it stops, and the follower gets another snapshot.
 */
record OverflowKeeper(ActorContext<OverflowKeeper.Command> context, ActorRef<RaftCommand> owner, LogOverflow overflow) {
    sealed interface Command {}

    /** @param termBefore term of the entry before the first of {@code entries} */
    record Keep(long termBefore, List<Entry> entries) implements Command {}

    /** Reads the entries after index {@code after} for follower {@code to}. */
    record Read(long to, long after) implements Command {}

    /** The entries are no longer needed. */
    enum Stop implements Command {
        INSTANCE
    }

    sealed interface Reply extends RaftCommand.Internal {}

    enum Plain implements Reply {
        /** One {@link Keep} is on disk. */
        KEPT,
        /** The keeper has stopped and its entries are gone. */
        LOST
    }

    record Found(long to, long after, LogOverflow.Part part) implements Reply {}

    static Behavior<Command> create(MachineState machineState, ActorRef<RaftCommand> owner) {
        return Behaviors.setup(context -> {
            context.setLoggerName(OverflowKeeper.class);
            CheckpointStore store = machineState.store();
            if (store == null) {
                owner.tell(Plain.LOST);
                return Behaviors.stopped();
            }
            try {
                return new OverflowKeeper(context, owner, store.overflow()).behavior();
            } catch (IOException e) {
                return lost(context, owner, e);
            }
        });
    }

    private Behavior<Command> behavior() {
        return Behaviors.receive(Command.class)
                .onMessage(Keep.class, this::onKeep)
                .onMessage(Read.class, this::onRead)
                .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
                .onSignal(PostStop.class, stop -> {
                    overflow.close();
                    return Behaviors.same();
                })
                .build();
    }

    private Behavior<Command> onKeep(Keep keep) {
        try {
            overflow.append(keep.termBefore(), keep.entries());
            owner.tell(Plain.KEPT);
            return Behaviors.same();
        } catch (IOException e) {
            return lost(context, owner, e);
        }
    }

    private Behavior<Command> onRead(Read read) {
        try {
            owner.tell(new Found(read.to(), read.after(), overflow.after(read.after())));
            return Behaviors.same();
        } catch (IOException e) {
            return lost(context, owner, e);
        }
    }

    private static Behavior<Command> lost(
            ActorContext<Command> context, ActorRef<RaftCommand> owner, IOException failure) {
        context.getLog().warn("cannot store log entries on disk for a lagging follower: {}", failure.getMessage());
        owner.tell(Plain.LOST);
        return Behaviors.stopped();
    }
}
