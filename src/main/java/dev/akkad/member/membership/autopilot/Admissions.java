package dev.akkad.member.membership.autopilot;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.keyspace.corruption.CheckCommand;
import dev.akkad.member.membership.HealthyPeers;
import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinAnswer.Kind;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.belonging.JoinRules;
import dev.akkad.member.membership.belonging.Summons;
import dev.akkad.member.membership.join.FounderNonces;
import dev.akkad.member.membership.join.JoinHandler;
import dev.akkad.member.membership.join.JoinTransport;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.store.records.CheckpointStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A running member's answers to joiners; the leader also takes the steps of {@link JoinRules}. Members without
 * {@code --autopilot} answer too, but change nothing. Thread-safe.
 */
public final class Admissions implements JoinHandler, JoinRules.Leader {
    /** Follows the reason when the leader's hash has gone unconfirmed for too long to be a comparison under way. */
    public static final String UNCONFIRMED_ADVICE = ". One that has just taken a snapshot does not count;"
            + " if this lasts and the old member's data are gone for good, use akkadctl member replace";

    private static final long ADVICE_MILLIS = 30_000;
    private static final long COMPARE_MILLIS = 2_000;
    private static final long AGREED_MILLIS = 30_000;

    private final FounderNonces founders = new FounderNonces();
    private final RuleContext context;
    private final MemberSettings settings;
    private final Presences presences;
    private final Summonses summonses;
    private final Steps steps;
    private final long startedMillis;
    private volatile BooleanSupplier hasOwnCertificate = () -> false;
    private volatile Consumer<CheckCommand> checks = command -> {};
    private volatile long nextComparisonMillis = Long.MIN_VALUE;
    private volatile long agreedUntilMillis = Long.MIN_VALUE;

    public Admissions(RuleContext context) {
        this.context = context;
        this.settings = context.env().settings();
        this.presences = new Presences(context);
        this.summonses = new Summonses(context);
        this.steps = new Steps(context, "join");
        this.startedMillis = context.nowMillis();
    }

    public void connect(ActorRef<CheckCommand> corruptionChecks) {
        checks = corruptionChecks::tell;
    }

    /** @param hasCertificate whether this member's own peer certificate would let it join */
    public void connect(JoinTransport transport, BooleanSupplier hasCertificate) {
        presences.connect(transport);
        summonses.connect(transport);
        hasOwnCertificate = hasCertificate;
    }

    public Summonses summonses() {
        return summonses;
    }

    /** Takes over what this process has seen before it founded the cluster. */
    public void founded(Map<String, Long> nonces) {
        nonces.forEach(founders::found);
    }

    /** Whether this member could not prove who it is if it lost its data. */
    public boolean lacksCredentials() {
        Machine machine = context.machine();
        return machine != null
                && machine.accounts().isEnabled()
                && settings.autopilot().enabled()
                && settings.autopilot().secret().isEmpty()
                && !hasOwnCertificate.getAsBoolean();
    }

    @Override
    public void handle(JoinRequest request, boolean isCertified, Consumer<JoinAnswer> replyAsIs) {
        Consumer<JoinAnswer> reply = answer -> replyAsIs.accept(answer.by(settings.name(), 0));
        Summons summons = request.summons();
        if (!isAddressee(request)) {
            reply.accept(JoinAnswer.misaddressed(settings.name()));
        } else if (summons != null) {
            summonses.receive(summons, request.signature(), isCertified);
            reply.accept(JoinAnswer.undecided("it has heard the summons"));
        } else if (!isOfThisCluster(request)) {
            reply.accept(JoinAnswer.undecided("it has another --initial-cluster-token"));
        } else if (context.raftState().isNew() && !settings.founding().isEmpty()) {
            reply.accept(answer(request));
        } else if (founders.hasFound(request)) {
            reply.accept(JoinAnswer.of(Kind.WAS_NEW, settings.clusterId(), 0));
        } else if (context.raftState().view().term() == 0) {
            STARTING.handle(request, isCertified, reply);
        } else {
            boolean hasCredential = isCertified
                    || settings.autopilot()
                            .secret()
                            .filter(secret -> secret.hasSigned(request.claim(), request.signature()))
                            .isPresent();
            if (context.raftState().leads()) {
                context.member()
                        .linearize(outcome ->
                                reply.accept(answer(request, hasCredential, outcome instanceof Outcome.Done)));
            } else {
                reply.accept(answer(request, hasCredential, false));
            }
        }
    }

    /** The asker knows this member's URLs from its flags, or from another member. */
    private boolean isAddressee(JoinRequest request) {
        List<String> own = new ArrayList<>(settings.autopilot().urlsOf(settings.name()));
        context.node().members().stream()
                .filter(member -> member.id() == context.self())
                .forEach(member -> own.addAll(member.peerUrls()));
        return request.isFor(own);
    }

    private boolean isOfThisCluster(JoinRequest request) {
        long history = request.disk().history();
        return request.hasToken(settings.autopilot().token())
                || request.clusterId() == settings.clusterId()
                || history != 0 && history == context.peerState().histories.own();
    }

    private JoinAnswer answer(JoinRequest request) {
        boolean isFounder =
                request.peerUrls().equals(settings.autopilot().founders().get(request.name()));
        if (isFounder && presence(request).isPresent()) {
            founders.found(request.name(), request.nonce());
        }
        return founders.answer(request, settings.clusterId());
    }

    private JoinAnswer answer(JoinRequest request, boolean hasCredential, boolean hasMajority) {
        Machine machine = context.machineState().machine();
        if (machine == null || machine.members().isEmpty()) {
            return JoinAnswer.running(List.of(), "it is starting");
        }
        JoinRules rules = new JoinRules(settings.autopilot(), cluster(machine), this);
        if (hasMajority && context.raftState().leads()) {
            return take(rules, rules.next(request, hasCredential), request);
        }
        long leader = context.raftState().view().leader();
        for (MemberRecord member : machine.members()) {
            if (member.id() == leader) {
                return JoinAnswer.running(member.peerUrls(), "its leader is " + member.name());
            }
        }
        return rules.forSecondVoter(request)
                .filter(step -> context.machine() != null)
                .map(step -> take(rules, step, request))
                .orElse(JoinAnswer.running(List.of(), "it has no leader (" + adviceWithoutLeader() + ")"));
    }

    private String adviceWithoutLeader() {
        return context.peerState()
                        .pair
                        .status()
                        .filter(status -> !(status instanceof PairStatus.Suspended))
                        .isPresent()
                ? "if it does not take over, it may lack the last writes of its pair; see akkadctl status there"
                : "if the majority's data are lost for good, restart that member once with --force-new-cluster";
    }

    private JoinRules.Cluster cluster(Machine machine) {
        CheckpointStore store = context.machineState().store();
        return new JoinRules.Cluster(
                machine.lineage(),
                summonses.founder(machine),
                machine.members(),
                machine.removedMembers(),
                machine.meta().replaced(),
                Repair.alarmed(machine),
                machine.accounts().isEnabled(),
                machine.meta().isAutopilotPaused(),
                settings.reconfiguration().learnersMax(),
                store == null ? Long.MAX_VALUE : store.sizeInUseBytes());
    }

    private JoinAnswer take(JoinRules rules, JoinRules.Step step, JoinRequest request) {
        if (step instanceof JoinRules.Dial dial) {
            return take(rules, rules.afterDial(request, dial, presence(request)), request);
        } else if (step instanceof JoinRules.Vet vet) {
            return take(rules, rules.afterVetting(request, vet, obstacle(vet.rest())), request);
        } else if (step instanceof JoinRules.Admit admit) {
            return JoinAnswer.of(Kind.ADMITTED, settings.clusterId(), admit.memberId());
        } else if (step instanceof JoinRules.TurnAway away) {
            return JoinAnswer.of(away.why(), settings.clusterId(), 0);
        } else if (step instanceof JoinRules.Remove remove) {
            String action = "remove member %x, whose data %s has lost".formatted(remove.memberId(), request.name());
            return change(action, MemberChange.Kind.REMOVE, remove.memberId(), request);
        } else if (step instanceof JoinRules.AddLearner add) {
            return change(
                    "add " + request.name() + " as a learner", MemberChange.Kind.ADD_LEARNER, add.memberId(), request);
        }
        String reason = ((JoinRules.Wait) step).reason();
        steps.waiting(request.name() + " asks to join: " + reason);
        return JoinAnswer.running(List.of(), reason);
    }

    private JoinAnswer change(String action, MemberChange.Kind kind, long memberId, JoinRequest request) {
        steps.take(action, reply -> context.member().changeMembers(kind, memberId, request.peerUrls(), reply));
        return JoinAnswer.running(List.of(), "it is about to " + action);
    }

    private Optional<Duration> presence(JoinRequest request) {
        return presences.of(request);
    }

    /** Why a learner cannot be added to these members now, or should not get the leader's data. */
    private Optional<String> obstacle(List<MemberRecord> members) {
        Machine machine = context.machineState().machine();
        long now = context.nowMillis();
        MemberChange add = new MemberChange(MemberChange.Kind.ADD_LEARNER, 0, List.of());
        if (machine == null || !Collections.disjoint(Repair.alarmed(machine), List.of(0L, context.self()))) {
            return Optional.of("the leader's own data may be corrupt");
        } else if (settings.reconfiguration().strict()
                && !HealthyPeers.areEnough(
                        context.raftState().asVoting(members),
                        context.self(),
                        context.peerState().connections,
                        now,
                        add)) {
            return Optional.of("too few voters are connected to add a member");
        } else if (now < agreedUntilMillis) {
            return Optional.empty();
        }
        // A learner gets the leader's data. If those were corrupt, a sound member's place would go to a copy of them.
        if (now >= nextComparisonMillis) {
            nextComparisonMillis = now + COMPARE_MILLIS;
            checks.accept(new CheckCommand.CompareNow(() -> agreedUntilMillis = context.nowMillis() + AGREED_MILLIS));
        }
        long waitedMillis = context.env()
                .meters()
                .autopilot()
                .longestWait(context.env().clock().wallMillis())
                .millis();
        return Optional.of("a majority of the voters must first confirm the leader's hash"
                + (waitedMillis < ADVICE_MILLIS ? "" : UNCONFIRMED_ADVICE));
    }

    @Override
    public boolean wasEverHeard(long member) {
        return member == context.self()
                || context.peerState().connections.lastHeardMillis(member).isPresent();
    }

    @Override
    public boolean isAbsent(long member, Duration atLeast) {
        long heardMillis =
                context.peerState().connections.lastHeardMillis(member).orElse(startedMillis);
        return member != context.self()
                && context.nowMillis() - heardMillis >= atLeast.toMillis()
                && !context.peerState().reports.wasReached(member, atLeast, context.nowMillis());
    }
}
