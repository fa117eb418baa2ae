package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.base.Defect;
import dev.akkad.member.ExitReason;
import dev.akkad.member.journal.JournalReply;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.PeerState;
import dev.akkad.member.state.RaftState;
import dev.akkad.raft.ForceNewCluster;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link RaftMember} until the journal is read: peers repeat themselves and clients' requests stay queued. */
final class RaftRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(RaftRecovery.class);

    private RaftRecovery() {}

    /**
     * @param persist makes events durable
     * @param becoming what to become with the log
     */
    static Behavior<RaftCommand> create(
            MemberEnvironment env,
            RaftState raftState,
            PeerState peerState,
            ActorRef<GuardianCommand> guardian,
            Consumer<List<RaftEvent>> persist,
            Function<RaftLog, Behavior<RaftCommand>> becoming) {
        Function<RaftLog, Behavior<RaftCommand>> running = log -> {
            if (!Defect.FORCED_ALONE_AGAIN.isOn()) {
                raftState.isForcedAlone = false; // whoever joins from now on stays, however often this actor dies
            }
            return becoming.apply(log);
        };
        return Behaviors.receive(RaftCommand.class)
                .onMessage(RaftMember.FromJournal.class, message -> {
                    if (message.reply() instanceof JournalReply.Recovered recovered) {
                        RaftLog log = recovered.log();
                        boolean isNew = log.lastIndex() == 0 && log.hardState().term() == 0;
                        if (isNew) {
                            return FoundingCheck.create(env, raftState, peerState, guardian, () -> running.apply(log));
                        }
                        List<RaftEvent> alone = alone(env, raftState, log);
                        if (alone.isEmpty()) {
                            return running.apply(log);
                        }
                        alone.forEach(log::apply);
                        persist.accept(alone);
                        return persisting(guardian, () -> running.apply(log));
                    }
                    if (message.reply() instanceof JournalReply.Damaged damaged) {
                        guardian.tell(new GuardianCommand.Fatal(
                                ExitReason.DISK, "journal damaged: " + damaged.reason(), null));
                        return Behaviors.empty(); // the guardian ends the member
                    }
                    return Behaviors.same(); // meant for a former life: its sequences mean nothing here
                })
                .onMessage(RaftCommand.Crash.class, crash -> {
                    throw new IllegalStateException("crash injected: " + crash.reason());
                })
                .onAnyMessage(any -> Behaviors.same())
                .onSignal(Terminated.class, stopped -> RaftMember.journalStopped(guardian, stopped))
                .build();
    }

    private static List<RaftEvent> alone(MemberEnvironment env, RaftState raftState, RaftLog log) {
        if (!raftState.isForcedAlone) {
            return List.of();
        }
        List<RaftEvent> events = ForceNewCluster.events(log, env.settings().memberId());
        LOG.warn("forcing a cluster of this member alone; others before: {}", log.membership());
        return events;
    }

    /** What makes the member alone must be on disk before anything is built on it. */
    private static Behavior<RaftCommand> persisting(
            ActorRef<GuardianCommand> guardian, Supplier<Behavior<RaftCommand>> next) {
        return Behaviors.receive(RaftCommand.class)
                .onMessage(
                        RaftMember.FromJournal.class,
                        message -> message.reply() instanceof JournalReply.Persisted ? next.get() : Behaviors.same())
                .onAnyMessage(any -> Behaviors.same())
                .onSignal(Terminated.class, stopped -> RaftMember.journalStopped(guardian, stopped))
                .build();
    }
}
