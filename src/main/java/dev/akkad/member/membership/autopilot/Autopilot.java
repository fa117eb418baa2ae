package dev.akkad.member.membership.autopilot;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.member.keyspace.corruption.CheckCommand;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.settings.MemberIds;
import dev.akkad.member.runtime.settings.MemberSettings;
import java.time.Duration;
import java.util.List;

/** Runs the rules twice a second. A restart only makes them observe again for their whole periods. */
public final class Autopilot {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** Runs on the actor. */
    interface Rule {
        void check(Machine machine);
    }

    /** The timer. */
    public enum Check {
        INSTANCE
    }

    private Autopilot() {}

    /**
     * Tells autopilot's changes from an operator's by their entries, so that any leader can audit them.
     *
     * @param isByItself whether the affected member made the request
     */
    public static boolean hasAskedFor(MemberChange change, boolean isByItself) {
        return change.isReplacement()
                || change.kind() == MemberChange.Kind.ADD_LEARNER && MemberIds.isAddedByAutopilot(change.memberId())
                || change.kind() == MemberChange.Kind.PROMOTE && isByItself;
    }

    /** Without {@code --autopilot}, a lone founder that has rejoined must still be promoted. */
    public static boolean isNeeded(MemberSettings settings) {
        return settings.autopilot().enabled()
                || settings.autopilot().founders().size() == 1
                        && settings.founding().isEmpty()
                        && MemberIds.isAddedByAutopilot(settings.memberId());
    }

    public static Behavior<Check> create(
            RuleContext context,
            ActorRef<GuardianCommand> guardian,
            ActorRef<CheckCommand> checks,
            MemberPorts.Upkeep disk) {
        return Behaviors.withTimers(timers -> {
            boolean isEnabled = context.env().settings().autopilot().enabled();
            List<Rule> rules = isEnabled
                    ? List.of(new Promotion(context), new Space(context, disk), new Repair(context, guardian, checks))
                    : List.of(new Promotion(context));
            Rule copy = isEnabled ? new CopyCheck(context, checks) : machine -> {};
            timers.startTimerWithFixedDelay(Check.INSTANCE, INTERVAL);
            return Behaviors.receiveMessage(check -> {
                Machine machine = context.machine();
                if (machine != null) {
                    copy.check(machine); // it changes nothing, so it goes on during a pause
                    if (!machine.meta().isAutopilotPaused()) {
                        rules.forEach(rule -> rule.check(machine));
                    }
                }
                return Behaviors.same();
            });
        });
    }
}
