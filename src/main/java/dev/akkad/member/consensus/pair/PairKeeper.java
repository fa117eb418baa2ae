package dev.akkad.member.consensus.pair;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.akkad.base.Bytes;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Input;
import dev.akkad.raft.PairView;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks Raft for a view once a heartbeat, and carries out the {@link PairRules}. It decides only when a view arrives,
 * which makes that view newer than all other facts. After a restart it finds its open claim by a check.
 */
public final class PairKeeper extends AbstractBehavior<PairKeeper.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(PairKeeper.class);
    private static final String EXIT =
            "%s. This member has kept its files. See docs/deploy/pair.md before you force or replace it";

    public sealed interface Command {}

    public record Reported(long from, Bytes report) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    private record Viewed(PairView view) implements Command {}

    private record WitnessAnswered(Runnable callback) implements Command {}

    public record Shared(MemberEnvironment env, RaftState raftState, MachineState machineState, PeerState peerState) {}

    private final Shared member;
    private final PeerState peerState;
    private final ActorRef<RaftCommand> raft;
    private final ActorRef<GuardianCommand> guardian;
    private final RaftCommand.ViewPair viewRequest;
    private final FactFinder finder;
    private final Rejoin rejoin = new Rejoin();
    private final Redial redial;

    /** Empty without {@code --witness-file}. Such a member still promotes its peer, and drops the witness. */
    private final Optional<WitnessWork> work;

    /** Raft drops requests while it replays its journal, so an unanswered one is repeated. */
    private long askAgainMillis = Long.MIN_VALUE;

    private String loggedStatus = "";

    public static Behavior<Command> create(
            Shared member, ActorRef<RaftCommand> raft, ActorRef<GuardianCommand> guardian) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(
                    Tick.INSTANCE, member.env().settings().timing().heartbeatInterval());
            return new PairKeeper(context, member, raft, guardian);
        }));
    }

    private PairKeeper(
            ActorContext<Command> context,
            Shared member,
            ActorRef<RaftCommand> raft,
            ActorRef<GuardianCommand> guardian) {
        super(context);
        this.member = member;
        this.peerState = member.peerState();
        this.raft = raft;
        this.guardian = guardian;
        this.viewRequest = new RaftCommand.ViewPair(context.messageAdapter(PairView.class, Viewed::new));
        this.finder = new FactFinder(member);
        this.redial = new Redial(member.env().clock());
        ActorRef<Command> self = context.getSelf();
        Executor actor = callback -> self.tell(new WitnessAnswered(callback));
        this.work = peerState.pair.store().map(WitnessClient::new).map(witness -> {
            Checker checker = new Checker(witness, actor);
            return new WitnessWork(new PairContext(
                    member.env(), witness, checker, actor, this::step, member.machineState()::revision));
        });
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Tick.INSTANCE, this::askForView)
                .onMessage(Viewed.class, viewed -> onView(viewed.view()))
                .onMessage(Reported.class, this::onReported)
                .onMessage(WitnessAnswered.class, answered -> {
                    answered.callback().run();
                    return askForView();
                })
                .build();
    }

    private Behavior<Command> askForView() {
        long millis = member.env().clock().monotonicMillis();
        if (millis >= askAgainMillis) {
            askAgainMillis =
                    millis + member.env().settings().timing().electionTimeout().toMillis() / 2;
            raft.tell(viewRequest);
        }
        return this;
    }

    private Behavior<Command> onReported(Reported reported) {
        PairReport.decode(reported.report())
                .ifPresentOrElse(
                        report -> finder.heard(reported.from(), report),
                        () -> member.env().dropped(Drops.Reason.MALFORMED, reported.from()));
        return this;
    }

    private Behavior<Command> onView(PairView view) {
        askAgainMillis = Long.MIN_VALUE;
        Notes notes = Notes.decode(view.notes());
        Facts facts = observe(view, notes);
        report(facts); // also before an exit, whose reason may concern the peer too
        Optional<String> exit = PairRules.exitReason(facts);
        if (exit.isPresent()) {
            String reason = EXIT.formatted(exit.get());
            guardian.tell(new GuardianCommand.Fatal(ExitReason.REFUSED, reason, null));
            return Behaviors.ignore(); // the guardian ends the member
        }
        checkStart(facts);
        peerState.pair.ignore(PairRules.ignoresPeer(facts, !peerState.pair.hasHeardPeer()) ? view.peer() : 0);
        peerState.pair.awaitRedial(PairRules.awaitsRedial(facts));
        redial.advance(facts);
        work.ifPresent(witness -> witness.advance(facts, peerState.histories.lineage(), notes));
        rejoin.next(facts).ifPresent(this::step);
        if (PairRules.dropsWitness(facts)) {
            step(new Input.ChangePair(view.membership(), new ConfigChange(ConfigChange.Type.WITNESS, 0, Bytes.EMPTY)));
        }
        if (facts.own().isLeaving() && !PairRules.delaysStop(facts)) {
            peerState.pair.markLeft();
        }
        publish(StatusRules.of(facts, member.machineState().revision()));
        return this;
    }

    private Facts observe(PairView view, Notes notes) {
        double now = finder.advanceTo(view);
        WitnessFacts found = work.map(witness ->
                        witness.observe(view, peerState.histories.lineage(), notes, finder.lastOf(view.peer()), now))
                .orElseGet(() -> WitnessFacts.unconfigured(Claimant.noted(view.witness(), notes)));
        return finder.facts(view, found, redial.isAwaited());
    }

    private void report(Facts facts) {
        PairView view = facts.view();
        PeerMessage message = new PeerMessage.OfPair(facts.own().encode());
        for (long to : view.membership().all()) {
            if (to != view.self() && !view.membership().isAddedLearner(to)) {
                peerState.send(to, message);
            }
        }
    }

    private void checkStart(Facts facts) {
        long changeIndex = facts.own().changeIndex();
        if (facts.own().isSoleVoter()) {
            peerState.pair.markChecked(changeIndex);
        } else if (facts.view().awaitsStartCheck()
                && (peerState.pair.isChecked(changeIndex) || PairRules.passesStartCheck(facts))) {
            step(new Input.StartChecked(changeIndex));
        }
    }

    private void publish(Optional<PairStatus> status) {
        peerState.pair.publish(status);
        String summary = status.map(PairStatus::summary).orElse("");
        if (!summary.equals(loggedStatus) && status.isPresent()) {
            LOG.atInfo().addKeyValue("status", summary).log("the pair's status has changed");
        }
        loggedStatus = summary;
    }

    private void step(Input input) {
        raft.tell(new RaftCommand.StepPair(input));
    }
}
