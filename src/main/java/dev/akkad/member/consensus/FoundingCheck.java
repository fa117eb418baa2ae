package dev.akkad.member.consensus;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.belonging.FounderRules;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.time.Durations;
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
final class FoundingCheck {
    private static final Logger LOG = LoggerFactory.getLogger(FoundingCheck.class);
    private static final Duration REPEAT = Duration.ofMillis(50);

    private final RaftRecovery recovery;
    private final PeerState peerState;
    private final TimerScheduler<RaftCommand> timers;
    private final Supplier<Behavior<RaftCommand>> next;
    private final Set<Long> silent = new TreeSet<>();
    private final int founders;
    private long asksLeft;

    /** @param next the behavior to switch to if the check passes */
    static Behavior<RaftCommand> before(Supplier<Behavior<RaftCommand>> next, RaftRecovery recovery) {
        return Behaviors.withTimers(timers -> {
            FoundingCheck check = new FoundingCheck(timers, recovery, next);
            return check.ask(check.waiting());
        });
    }

    private FoundingCheck(
            TimerScheduler<RaftCommand> timers, RaftRecovery recovery, Supplier<Behavior<RaftCommand>> next) {
        this.recovery = recovery;
        this.peerState = recovery.peerState();
        this.timers = timers;
        this.next = next;
        MemberSettings settings = recovery.env().settings();
        settings.founding().stream()
                .map(MemberRecord::id)
                .filter(id -> id != settings.memberId())
                .forEach(silent::add);
        founders = settings.founding().size();
        asksLeft = Durations.ratio(settings.timing().electionTimeout(), REPEAT);
        timers.startTimerWithFixedDelay(RaftMember.AskAgain.INSTANCE, REPEAT);
    }

    private Behavior<RaftCommand> waiting() {
        return recovery.waiting(RaftRecovery.on(RaftMember.AskAgain.class, again -> ask(Behaviors.same()))
                .onMessage(RaftCommand.PeerKnows.class, this::onPeerKnows)
                .onMessage(RaftCommand.HandOver.class, request -> {
                    request.done().run(); // not a leader, so there is nothing to transfer
                    return Behaviors.same();
                }));
    }

    private Behavior<RaftCommand> ask(Behavior<RaftCommand> meanwhile) {
        if (isAnswered()) {
            timers.cancelAll();
            return next.get();
        }
        if (--asksLeft == 0 && !hasEnoughAnswers()) {
            LOG.warn(
                    "waiting for a majority of the founding members before taking part; no answer from {}",
                    silent.stream().map(Long::toHexString).toList());
        }
        for (long peer : silent) {
            peerState.send(peer, new PeerMessage.AmIKnown());
        }
        return meanwhile;
    }

    private boolean isAnswered() {
        return !recovery.raftState().isRemoved() && hasEnoughAnswers(); // the guardian ends a removed member
    }

    private boolean hasEnoughAnswers() {
        return FounderRules.hasEnoughAnswers(founders, silent.size(), asksLeft <= 0);
    }

    private Behavior<RaftCommand> onPeerKnows(RaftCommand.PeerKnows answer) {
        if (answer.started()) {
            String id = Long.toHexString(recovery.env().settings().memberId());
            return recovery.end(ExitReason.FORGOTTEN, "member " + id + " has already been bootstrapped");
        }
        silent.remove(answer.from());
        return isAnswered() ? ask(Behaviors.same()) : Behaviors.same();
    }
}
