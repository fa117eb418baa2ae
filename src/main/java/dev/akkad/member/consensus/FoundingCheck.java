package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.member.ExitReason;
import dev.akkad.member.MemberInfo;
import dev.akkad.member.belonging.FounderRules;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.settings.MemberSettings;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.PeerState;
import dev.akkad.member.state.RaftState;
import dev.akkad.member.time.Durations;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Before a member with an empty log participates, asks the other founders whether it has run before. If so, it exits,
 * as in etcd. {@link FounderRules} has the reasons.
 */
final class FoundingCheck extends AbstractBehavior<RaftCommand> {
    private static final Logger LOG = LoggerFactory.getLogger(FoundingCheck.class);
    private static final Duration REPEAT = Duration.ofMillis(50);

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final PeerState peerState;
    private final ActorRef<GuardianCommand> guardian;
    private final TimerScheduler<RaftCommand> timers;
    private final Supplier<Behavior<RaftCommand>> next;
    private final Set<Long> silent = new TreeSet<>();
    private final int founders;
    private long asksLeft;

    /** @param next the behavior to switch to if the check passes */
    static Behavior<RaftCommand> create(
            MemberEnvironment env,
            RaftState raftState,
            PeerState peerState,
            ActorRef<GuardianCommand> guardian,
            Supplier<Behavior<RaftCommand>> next) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new FoundingCheck(context, timers, env, raftState, peerState, guardian, next).ask()));
    }

    private FoundingCheck(
            ActorContext<RaftCommand> context,
            TimerScheduler<RaftCommand> timers,
            MemberEnvironment env,
            RaftState raftState,
            PeerState peerState,
            ActorRef<GuardianCommand> guardian,
            Supplier<Behavior<RaftCommand>> next) {
        super(context);
        this.env = env;
        this.raftState = raftState;
        this.peerState = peerState;
        this.guardian = guardian;
        this.timers = timers;
        this.next = next;
        MemberSettings settings = env.settings();
        settings.founding().stream()
                .map(MemberInfo::id)
                .filter(id -> id != settings.memberId())
                .forEach(silent::add);
        founders = settings.founding().size();
        asksLeft = Durations.ratio(settings.timing().electionTimeout(), REPEAT);
        timers.startTimerWithFixedDelay(RaftMember.AskAgain.INSTANCE, REPEAT);
    }

    @Override
    public Receive<RaftCommand> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(RaftMember.AskAgain.INSTANCE, this::ask)
                .onMessage(RaftCommand.PeerKnows.class, this::onPeerKnows)
                .onMessage(RaftCommand.HandOver.class, request -> {
                    request.done().run(); // not a leader, so there is nothing to transfer
                    return this;
                })
                .onAnyMessage(any -> this) // safe to drop: peers retry, and client requests stay queued
                .onSignal(Terminated.class, stopped -> RaftRecovery.journalStopped(guardian, stopped))
                .build();
    }

    private Behavior<RaftCommand> ask() {
        if (isAnswered()) {
            timers.cancelAll();
            return next.get();
        }
        if (!peerState.holdsPayloads() && --asksLeft == 0 && !hasEnoughAnswers()) {
            LOG.warn(
                    "waiting for a majority of the founding members before taking part; no answer from {}",
                    silent.stream().map(Long::toHexString).toList());
        }
        for (long peer : silent) {
            peerState.send(peer, new PeerMessage.AmIKnown());
        }
        return this;
    }

    private boolean isAnswered() {
        return !raftState.isRemoved() && hasEnoughAnswers(); // the guardian ends a removed member
    }

    private boolean hasEnoughAnswers() {
        return FounderRules.hasEnoughAnswers(founders, silent.size(), asksLeft <= 0);
    }

    private Behavior<RaftCommand> onPeerKnows(RaftCommand.PeerKnows answer) {
        if (answer.started()) {
            String id = Long.toHexString(env.settings().memberId());
            guardian.tell(new GuardianCommand.Fatal(
                    ExitReason.FORGOTTEN, "member " + id + " has already been bootstrapped", null));
            return Behaviors.empty(); // the guardian ends the member
        }
        silent.remove(answer.from());
        return isAnswered() ? ask() : this;
    }
}
