package dev.akkad.member.autopilot;

import dev.akkad.machine.Machine;
import dev.akkad.machine.MemberChange;
import dev.akkad.machine.MemberRecord;
import dev.akkad.machine.Outcome;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.join.JoinAnswer;
import dev.akkad.member.join.JoinAnswer.Kind;
import dev.akkad.member.join.JoinHandler;
import dev.akkad.member.join.JoinRequest;
import dev.akkad.member.join.JoinRules;
import dev.akkad.member.join.Joiner;
import dev.akkad.member.join.Witness;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A running member's answers to joiners; the leader also takes the steps of {@link JoinRules}. Members without
 * {@code --autopilot} answer too, but change nothing. Thread-safe.
 */
public final class Admissions implements JoinHandler, JoinRules.Contact {
    private final Witness witness = new Witness();
    private final RuleContext context;
    private final MemberSettings settings;
    private final Steps steps;
    private final long startedMillis;

    public Admissions(RuleContext context) {
        this.context = context;
        this.settings = context.env().settings();
        this.steps = new Steps(context, "join");
        this.startedMillis = context.nowMillis();
    }

    /** Takes over what this process has seen before it founded the cluster. */
    public void founded(Joiner.Found decision) {
        decision.nonces().forEach(witness::saw);
    }

    @Override
    public void handle(JoinRequest request, boolean isCertified, Consumer<JoinAnswer> reply) {
        if (request.token() != settings.autopilot().token()) {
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
        if (machine == null) {
            return JoinAnswer.running(0, List.of(), "it is starting");
        }
        JoinRules rules = new JoinRules(
                settings.autopilot(),
                settings.reconfiguration().learnersMax(),
                machine.members(),
                machine.removedMembers(),
                this);
        if (hasMajority && context.raftState().leads()) {
            return take(rules.next(request, isCertified), request);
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
                        "it has no leader (if the majority's data are lost for good, restart it once with --force-new-cluster)");
    }

    private JoinAnswer take(JoinRules.Step step, JoinRequest request) {
        if (step instanceof JoinRules.Admit admit) {
            return JoinAnswer.of(Kind.ADMITTED, settings.clusterId(), admit.memberId());
        } else if (step instanceof JoinRules.Wait wait) {
            steps.waiting(request.name() + " asks to join: " + wait.reason());
            return JoinAnswer.running(wait.lostId(), List.of(), wait.reason());
        } else if (step instanceof JoinRules.Remove remove) {
            String action = "remove member %x, whose data %s has lost".formatted(remove.memberId(), request.name());
            return change(action, MemberChange.Kind.REMOVE, remove.memberId(), List.of());
        }
        return change("add " + request.name() + " as a learner", MemberChange.Kind.ADD_LEARNER, 0, request.peerUrls());
    }

    private JoinAnswer change(String action, MemberChange.Kind kind, long memberId, List<String> peerUrls) {
        steps.take(action, reply -> context.member().changeMembers(kind, memberId, peerUrls, reply));
        return JoinAnswer.running(0, List.of(), "it is about to " + action);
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
        return member != context.self() && context.nowMillis() - heardMillis >= JoinRules.ABSENCE.toMillis();
    }
}
