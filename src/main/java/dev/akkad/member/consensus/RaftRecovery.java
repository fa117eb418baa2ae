package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.consensus.journal.JournalReply;
import dev.akkad.member.consensus.journal.RaftJournal;
import dev.akkad.member.consensus.state.MutableRaftState;
import dev.akkad.member.membership.belonging.ForcingRules;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The behavior of {@link RaftMember} during journal replay. Messages are dropped: peers retry, client requests stay
 * queued. {@link FoundingCheck} and {@link RecoveryCheck} wait in the same way.
 *
 * @param persist makes events durable
 * @param becoming creates the running behavior from the recovered log
 */
record RaftRecovery(
        MemberEnvironment env,
        MutableRaftState raftState,
        PeerState peerState,
        ActorRef<GuardianCommand> guardian,
        Consumer<List<RaftEvent>> persist,
        Function<RaftLog, Behavior<RaftCommand>> becoming) {
    private static final Logger LOG = LoggerFactory.getLogger(RaftRecovery.class);

    Behavior<RaftCommand> behavior() {
        return waiting(on(RaftMember.FromJournal.class, message -> {
            if (message.reply() instanceof JournalReply.Damaged damaged) {
                return end(
                        env.settings().autopilot().onDamage(ExitReason.DISK), "journal damaged: " + damaged.reason());
            }
            // Any other reply is to a previous incarnation.
            return message.reply() instanceof JournalReply.Recovered recovered
                    ? check(recovered.log())
                    : Behaviors.same();
        }));
    }

    private Behavior<RaftCommand> check(RaftLog log) {
        boolean isNew = log.lastIndex() == 0 && log.hardState().term() == 0;
        raftState.journalReplayed(isNew);
        if (isNew) {
            peerState.histories.replayed(0);
            return FoundingCheck.before(() -> run(log), this);
        }
        boolean isSpent = Notes.decode(log.notes()).isForcingSpent();
        if (raftState.mustForceNewCluster() && isSpent && peerState.recovery.hasDamagedData()) {
            return end(
                    ExitReason.REFUSED,
                    "its data are damaged; remove force-new-cluster, so that autopilot rebuilds it");
        }
        boolean forces = forces(log, isSpent);
        return RecoveryCheck.before(notes -> begin(log, forces, notes), log, forces, this);
    }

    private boolean forces(RaftLog log, boolean isSpent) {
        if (!raftState.mustForceNewCluster()) {
            return false;
        }
        if (ForcingRules.isLeftBehind(isSpent, log.membership(), env.settings().memberId())) {
            LOG.warn(
                    "ignoring --force-new-cluster, which the last start had too; remove it. To force again, first start"
                            + " this member once without it");
            return false;
        }
        return true;
    }

    /** One record holds a forcing and its notes, so no crash parts them. */
    private Behavior<RaftCommand> begin(RaftLog log, boolean forces, Notes notes) {
        List<RaftEvent> events = new ArrayList<>(forces ? alone(log) : List.of());
        events.forEach(log::apply);
        events.addAll(note(log, notes));
        Forcings.announce(log, peerState.histories);
        if (events.isEmpty()) {
            return run(log);
        }
        persist.accept(events);
        return persisting(() -> run(log));
    }

    /** Applies the event that it returns, if the notes have changed. */
    private List<RaftEvent> note(RaftLog log, Notes notes) {
        Notes before = Notes.decode(log.notes());
        Notes next = notes.withForcingSpent(env.settings().reconfiguration().alone());
        if (before.isForcingSpent() && !next.isForcingSpent()) {
            LOG.info("this start is without --force-new-cluster, so the next one with it forces a new cluster");
        }
        List<RaftEvent> events = next.equals(before) ? List.of() : List.of(log.noting(next.encode()));
        events.forEach(log::apply);
        return events;
    }

    private Behavior<RaftCommand> run(RaftLog log) {
        raftState.journalRecovered();
        peerState.recovery.markStarted();
        List<RaftEvent> events = new ArrayList<>(bootstrapIfFounding(env.settings(), log));
        boolean founds = !events.isEmpty();
        events.addAll(note(log, Notes.decode(log.notes())));
        if (!events.isEmpty()) {
            persist.accept(events);
        }
        // Under autopilot a founder without a journal cannot start once another is in a term. So its pre-vote must
        // not put another into one yet, or a crash could leave too few founders for any election.
        return founds && env.settings().autopilot().enabled()
                ? persisting(() -> becoming.apply(log))
                : becoming.apply(log);
    }

    /** A founder's empty log begins with the founders as its voters. Applies the event that it returns. */
    private static List<RaftEvent> bootstrapIfFounding(MemberSettings settings, RaftLog log) {
        boolean isEmpty = log.lastIndex() == 0 && log.membership().voters().isEmpty();
        if (isEmpty && !settings.founding().isEmpty()) {
            RaftEvent founded = new RaftEvent.Bootstrapped(Membership.ofVoters(
                    settings.founding().stream().map(MemberRecord::id).toList()));
            log.apply(founded);
            return List.of(founded);
        }
        return List.of();
    }

    private List<RaftEvent> alone(RaftLog log) {
        List<RaftEvent> events =
                Forcings.events(env, log, peerState.recovery.settings().bump());
        LOG.warn(
                "forcing a new one-member cluster; previous membership: voters {}, learners {}",
                log.membership().voters().stream().map(Long::toHexString).toList(),
                log.membership().learners().stream().map(Long::toHexString).toList());
        return events;
    }

    /** Waits until the first events are durable, because everything else builds on them. */
    private Behavior<RaftCommand> persisting(Supplier<Behavior<RaftCommand>> next) {
        return waiting(on(
                RaftMember.FromJournal.class,
                message -> message.reply() instanceof JournalReply.Persisted ? next.get() : Behaviors.same()));
    }

    static <M extends RaftCommand> BehaviorBuilder<RaftCommand> on(
            Class<M> type, Function<M, Behavior<RaftCommand>> then) {
        return Behaviors.receive(RaftCommand.class).onMessage(type, then::apply);
    }

    /** Drops all but the expected messages. */
    Behavior<RaftCommand> waiting(BehaviorBuilder<RaftCommand> expected) {
        return expected.onAnyMessage(any -> Behaviors.same())
                .onSignal(Terminated.class, stopped -> journalStopped(guardian, stopped))
                .build();
    }

    Behavior<RaftCommand> end(ExitReason exit, String reason) {
        guardian.tell(new GuardianCommand.Fatal(exit, reason, null));
        return Behaviors.empty(); // the guardian ends the member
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
