package dev.akkad.member.membership.autopilot;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.keyspace.corruption.CheckCommand;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.supervision.ExitReason;
import java.util.List;
import java.util.function.Predicate;

/**
 * A member with a CORRUPT alarm ends, to be rebuilt by its host, if the others are a majority. The leader clears the
 * alarm once that member is removed and the others' hashes agree. An alarm for an id that never was a member stays:
 * it means that no majority agrees, or it is the fence of a cut-over.
 */
final class Repair implements Autopilot.Rule {
    private static final long COMPARE_MILLIS = 5_000;

    private final RuleContext context;
    private final ActorRef<GuardianCommand> guardian;
    private final ActorRef<CheckCommand> checks;
    private final Steps steps;
    private long nextComparisonMillis = Long.MIN_VALUE;

    Repair(RuleContext context, ActorRef<GuardianCommand> guardian, ActorRef<CheckCommand> checks) {
        this.context = context;
        this.guardian = guardian;
        this.checks = checks;
        this.steps = new Steps(context, "repair");
    }

    @Override
    public void check(Machine machine) {
        List<Long> alarmed = alarmed(machine);
        if (alarmed.contains(0L)) {
            steps.waiting("no majority of the members has the same data; an operator must choose");
        } else if (alarmed.contains(context.self())) {
            // After a barrier, because a member that catches up also passes alarms that have been disarmed.
            context.member().linearize(outcome -> endIfOthersSuffice(outcome instanceof Outcome.Done));
        } else if (context.raftState().leads()) {
            alarmed.stream()
                    .filter(machine.removedMembers()::contains)
                    .findFirst()
                    .ifPresent(this::clearIfAgreed);
        }
    }

    static List<Long> alarmed(Machine machine) {
        return machine.alarms().stream()
                .filter(alarm -> alarm.type() == Request.AlarmType.CORRUPT)
                .map(Response.AlarmMember::memberId)
                .toList();
    }

    private void endIfOthersSuffice(boolean isCurrent) {
        Machine machine = context.machine();
        if (machine == null || !alarmed(machine).contains(context.self())) {
            return;
        }
        List<Long> voters = MemberRecord.voters(machine.members());
        long sound = voters.stream()
                .filter(Predicate.not(alarmed(machine)::contains))
                .filter(id -> context.peerState().connections.isConnected(id, context.nowMillis()))
                .count();
        if (isCurrent && 2 * sound > voters.size()) {
            guardian.tell(new GuardianCommand.Fatal(ExitReason.DAMAGED, "its data differ from the majority's", null));
        } else {
            steps.waiting("this member is corrupt, but the sound members that it reaches are no majority");
        }
    }

    private void clearIfAgreed(long removed) {
        if (context.nowMillis() >= nextComparisonMillis) {
            nextComparisonMillis = context.nowMillis() + COMPARE_MILLIS;
            Request clear = new Request.Alarm(Request.Alarm.Action.DEACTIVATE, removed, Request.AlarmType.CORRUPT);
            steps.waiting("the CORRUPT alarm of member %x ends when the others' hashes agree".formatted(removed));
            checks.tell(new CheckCommand.CompareNow(() -> steps.take(
                    "clear the CORRUPT alarm of member " + Long.toHexString(removed),
                    reply -> context.member().submit(clear, reply))));
        }
    }
}
