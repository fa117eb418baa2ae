package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.ExitReason;
import dev.akkad.member.MemberInfo;
import dev.akkad.member.journal.JournalReply;
import dev.akkad.member.journal.RaftJournal;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.settings.MemberSettings;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.MutableRaftState;
import dev.akkad.member.state.PeerState;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The behavior of {@link RaftMember} during journal replay. Messages are dropped: peers retry, client requests stay
 * queued.
 */
final class RaftRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(RaftRecovery.class);

    private RaftRecovery() {}

    /**
     * @param persist makes events durable
     * @param becoming creates the running behavior from the recovered log
     */
    static Behavior<RaftCommand> create(
            MemberEnvironment env,
            MutableRaftState raftState,
            PeerState peerState,
            ActorRef<GuardianCommand> guardian,
            Consumer<List<RaftEvent>> persist,
            Function<RaftLog, Behavior<RaftCommand>> becoming) {
        Function<RaftLog, Behavior<RaftCommand>> running = log -> {
            raftState.journalRecovered();
            boolean founds = bootstrapIfFounding(env.settings(), log, persist);
            // Under autopilot a founder without a journal cannot start once another is in a term. So its pre-vote must
            // not put another into one yet, or a crash could leave too few founders for any election.
            return founds && env.settings().autopilot().enabled()
                    ? persisting(guardian, () -> becoming.apply(log))
                    : becoming.apply(log);
        };
        Function<RaftLog, Behavior<RaftCommand>> forcing = log -> {
            List<RaftEvent> alone = alone(env, raftState, log);
            alone.forEach(log::apply);
            Forcings.announce(log, peerState.histories);
            if (alone.isEmpty()) {
                return running.apply(log);
            }
            persist.accept(alone);
            return persisting(guardian, () -> running.apply(log));
        };
        return Behaviors.receive(RaftCommand.class)
                .onMessage(RaftMember.FromJournal.class, message -> {
                    if (message.reply() instanceof JournalReply.Recovered recovered) {
                        RaftLog log = recovered.log();
                        boolean isNew = log.lastIndex() == 0 && log.hardState().term() == 0;
                        raftState.journalReplayed(isNew);
                        if (isNew) {
                            peerState.histories.replayed(0);
                            return FoundingCheck.create(env, raftState, peerState, guardian, () -> running.apply(log));
                        }
                        return Fencing.before(() -> forcing.apply(log), log, raftState, peerState, guardian);
                    }
                    if (message.reply() instanceof JournalReply.Damaged damaged) {
                        guardian.tell(new GuardianCommand.Fatal(
                                env.settings().autopilot().onDamage(ExitReason.DISK),
                                "journal damaged: " + damaged.reason(),
                                null));
                        return Behaviors.empty(); // the guardian ends the member
                    }
                    return Behaviors.same(); // a reply to a previous incarnation
                })
                .onAnyMessage(any -> Behaviors.same())
                .onSignal(Terminated.class, stopped -> journalStopped(guardian, stopped))
                .build();
    }

    /** A founder's empty log begins with the founders as its voters. Returns whether it was empty. */
    private static boolean bootstrapIfFounding(
            MemberSettings settings, RaftLog log, Consumer<List<RaftEvent>> persist) {
        boolean isEmpty = log.lastIndex() == 0 && log.membership().voters().isEmpty();
        if (isEmpty && !settings.founding().isEmpty()) {
            RaftEvent founded = new RaftEvent.Bootstrapped(Membership.ofVoters(
                    settings.founding().stream().map(MemberInfo::id).toList()));
            log.apply(founded);
            persist.accept(List.of(founded));
            return true;
        }
        return false;
    }

    private static List<RaftEvent> alone(MemberEnvironment env, MutableRaftState raftState, RaftLog log) {
        if (!raftState.mustForceNewCluster()) {
            return List.of();
        }
        List<RaftEvent> events = Forcings.events(env, log);
        LOG.warn(
                "forcing a new one-member cluster; previous membership: voters {}, learners {}",
                log.membership().voters().stream().map(Long::toHexString).toList(),
                log.membership().learners().stream().map(Long::toHexString).toList());
        return events;
    }

    /** Waits until the first events are durable, because everything else builds on them. */
    private static Behavior<RaftCommand> persisting(
            ActorRef<GuardianCommand> guardian, Supplier<Behavior<RaftCommand>> next) {
        return Behaviors.receive(RaftCommand.class)
                .onMessage(
                        RaftMember.FromJournal.class,
                        message -> message.reply() instanceof JournalReply.Persisted ? next.get() : Behaviors.same())
                .onAnyMessage(any -> Behaviors.same())
                .onSignal(Terminated.class, stopped -> journalStopped(guardian, stopped))
                .build();
    }

    /**
     * The journal actor stopped: fail too, so that both restart from what is on disk. After a failed write the disk
     * cannot be trusted, so the member ends instead.
     */
    static Behavior<RaftCommand> journalStopped(ActorRef<GuardianCommand> guardian, Terminated stopped) {
        if (stopped instanceof ChildFailed failed && RaftJournal.isWriteFailure(failed.getCause())) {
            guardian.tell(new GuardianCommand.Fatal(ExitReason.DISK, "cannot write the journal", failed.getCause()));
            return Behaviors.empty();
        }
        throw new IllegalStateException(
                "journal stopped", stopped instanceof ChildFailed failed ? failed.getCause() : null);
    }
}
