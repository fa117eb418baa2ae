package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.ExitReason;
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
 * queued. {@link FoundingCheck} and {@link Fencing} wait in the same way.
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
        return Fencing.before(() -> forceIfAsked(log), log, this);
    }

    private Behavior<RaftCommand> forceIfAsked(RaftLog log) {
        List<RaftEvent> alone = alone(log);
        alone.forEach(log::apply);
        Forcings.announce(log, peerState.histories);
        if (alone.isEmpty()) {
            return run(log);
        }
        persist.accept(alone);
        return persisting(() -> run(log));
    }

    private Behavior<RaftCommand> run(RaftLog log) {
        raftState.journalRecovered();
        boolean founds = bootstrapIfFounding(env.settings(), log);
        // Under autopilot a founder without a journal cannot start once another is in a term. So its pre-vote must
        // not put another into one yet, or a crash could leave too few founders for any election.
        return founds && env.settings().autopilot().enabled()
                ? persisting(() -> becoming.apply(log))
                : becoming.apply(log);
    }

    /** A founder's empty log begins with the founders as its voters. Returns whether it was empty. */
    private boolean bootstrapIfFounding(MemberSettings settings, RaftLog log) {
        boolean isEmpty = log.lastIndex() == 0 && log.membership().voters().isEmpty();
        if (isEmpty && !settings.founding().isEmpty()) {
            RaftEvent founded = new RaftEvent.Bootstrapped(Membership.ofVoters(
                    settings.founding().stream().map(MemberRecord::id).toList()));
            log.apply(founded);
            persist.accept(List.of(founded));
            return true;
        }
        return false;
    }

    private List<RaftEvent> alone(RaftLog log) {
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
