package dev.akkad.member.autopilot;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MemberChange;
import dev.akkad.machine.MemberRecord;
import dev.akkad.machine.Outcome;
import dev.akkad.member.MemberIds;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.join.JoinAnswer;
import dev.akkad.member.join.JoinAnswer.Kind;
import dev.akkad.member.join.JoinHandler;
import dev.akkad.member.join.JoinRequest;
import dev.akkad.member.join.JoinRules;
import dev.akkad.member.join.Joiner;
import dev.akkad.member.join.Witness;
import dev.akkad.member.protocol.CheckCommand;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A running member's answers to joiners; the leader also takes the steps of {@link JoinRules}. Members without
 * {@code --autopilot} answer too, but change nothing. Thread-safe.
 */
public final class Admissions implements JoinHandler, JoinRules.Contact {
    private static final long COMPARE_MILLIS = 2_000;
    private static final long AGREED_MILLIS = 30_000;

    private final Witness witness = new Witness();
    private final RuleContext context;
    private final MemberSettings settings;
    private final Steps steps;
    private final long startedMillis;
    private volatile Consumer<CheckCommand> checks = command -> {};
    private volatile long nextComparisonMillis = Long.MIN_VALUE;
    private volatile long agreedUntilMillis = Long.MIN_VALUE;

    public Admissions(RuleContext context) {
        this.context = context;
        this.settings = context.env().settings();
        this.steps = new Steps(context, "join");
        this.startedMillis = context.nowMillis();
    }

    public void connect(ActorRef<CheckCommand> corruptionChecks) {
        checks = corruptionChecks::tell;
    }

    /** Takes over what this process has seen before it founded the cluster. */
    public void founded(Joiner.Found decision) {
        decision.nonces().forEach(witness::saw);
    }

    @Override
    public void handle(JoinRequest request, boolean isCertified, Consumer<JoinAnswer> reply) {
        if (request.token() != settings.autopilot().token() && request.clusterId() != settings.clusterId()) {
            reply.accept(JoinAnswer.undecided("it has another --initial-cluster-token"));
        } else if (context.raftState().isNew() && !settings.founding().isEmpty()) {
            reply.accept(witness.testify(request, settings.clusterId(), 0));
        } else if (witness.hasSeen(request.nonce())) {
            reply.accept(JoinAnswer.of(Kind.WAS_NEW, settings.clusterId(), 0));
        } else if (context.raftState().view().term() == 0) {
            STARTING.handle(request, isCertified, reply);
        } else if (context.raftState().leads()) {
            context.member()
                    .linearize(outcome -> reply.accept(answer(request, isCertified, outcome instanceof Outcome.Done)));
        } else {
            reply.accept(answer(request, isCertified, false));
        }
    }

    private JoinAnswer answer(JoinRequest request, boolean isCertified, boolean hasMajority) {
        Machine machine = context.machineState().machine();
        if (machine == null || machine.members().isEmpty()) {
            return JoinAnswer.running(0, List.of(), "it is starting");
        }
        JoinRules rules = new JoinRules(
                settings.autopilot(),
                settings.reconfiguration().learnersMax(),
                machine.members(),
                machine.removedMembers(),
                this);
        if (hasMajority && context.raftState().leads()) {
            JoinRules.Step step = rules.next(request, isCertified);
            return take(step instanceof JoinRules.AddLearner ? ifFitToCopy(step, machine) : step, request);
        }
        long leader = context.raftState().view().leader();
        for (MemberRecord member : machine.members()) {
            if (member.id() == leader) {
                return JoinAnswer.running(0, member.peerUrls(), "its leader is " + member.name());
            }
        }
        OptionalLong vacant = context.machine() == null ? OptionalLong.empty() : rules.vacantSecondVoter(request);
        return vacant.isPresent()
                ? JoinAnswer.of(Kind.ADMITTED, settings.clusterId(), vacant.getAsLong())
                : JoinAnswer.running(
                        0,
                        List.of(),
                        "it has no leader (if the majority's data are lost for good,"
                                + " restart it once with --force-new-cluster)");
    }

    /** A learner gets the leader's data. If those were corrupt, the two would then outvote a sound member. */
    private JoinRules.Step ifFitToCopy(JoinRules.Step add, Machine machine) {
        if (settings.reconfiguration().alone()) {
            return new JoinRules.Wait(
                    0,
                    "restart the leader without --force-new-cluster, which would split the cluster at its next start");
        }
        if (!Collections.disjoint(Repair.alarmed(machine), List.of(0L, context.self()))) {
            return new JoinRules.Wait(0, "the leader's own data may be corrupt");
        }
        long now = context.nowMillis();
        if (now < agreedUntilMillis) {
            return add;
        }
        if (now >= nextComparisonMillis) {
            nextComparisonMillis = now + COMPARE_MILLIS;
            checks.accept(new CheckCommand.CompareNow(() -> agreedUntilMillis = context.nowMillis() + AGREED_MILLIS));
        }
        return new JoinRules.Wait(0, "a majority must first confirm the leader's hash");
    }

    private JoinAnswer take(JoinRules.Step step, JoinRequest request) {
        if (step instanceof JoinRules.Admit admit) {
            Kind kind = MemberIds.isAddedByAutopilot(admit.memberId()) ? Kind.ADDED : Kind.ADMITTED;
            return JoinAnswer.of(kind, settings.clusterId(), admit.memberId());
        } else if (step instanceof JoinRules.Wait wait) {
            steps.waiting(request.name() + " asks to join: " + wait.reason());
            return JoinAnswer.running(wait.lostId(), List.of(), wait.reason());
        } else if (step instanceof JoinRules.Remove remove) {
            String action = "remove member %x, whose data %s has lost".formatted(remove.memberId(), request.name());
            return change(action, MemberChange.Kind.REMOVE, remove.memberId(), List.of());
        }
        long id = MemberIds.addedByAutopilot(
                request.peerUrls(), context.env().clock().wallMillis());
        return change("add " + request.name() + " as a learner", MemberChange.Kind.ADD_LEARNER, id, request.peerUrls());
    }

    private JoinAnswer change(String action, MemberChange.Kind kind, long memberId, List<String> peerUrls) {
        steps.take(action, reply -> context.member().changeMembers(kind, memberId, peerUrls, reply));
        Kind told = kind == MemberChange.Kind.REMOVE ? Kind.RUNNING : Kind.ADDING;
        return new JoinAnswer(told, 0, 0, List.of(), "it is about to " + action);
    }

    @Override
    public boolean wasEverHeard(long member) {
        return member == context.self()
                || context.peerState().connections.lastHeardMillis(member).isPresent();
    }

    @Override
    public boolean isAbsent(long member) {
        long heardMillis =
                context.peerState().connections.lastHeardMillis(member).orElse(startedMillis);
        return member != context.self()
                && context.nowMillis() - heardMillis >= JoinRules.ABSENCE.toMillis()
                && !context.peerState().reports.wasReached(member, JoinRules.ABSENCE, context.nowMillis());
    }
}
