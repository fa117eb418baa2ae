package dev.akkad.member.membership.autopilot;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.keyspace.corruption.CheckCommand;
import java.util.List;

/**
 * A member that took a snapshot compares hashes with the others until its copy is confirmed. Until then its hash
 * does not count, so a damaged third member could not be outvoted; and a copy of wrong data is best found at once.
 */
final class CopyCheck implements Autopilot.Rule {
    private static final long PAUSE_MILLIS_MIN = 2_000;
    /** Each attempt makes all members hash their keys. */
    private static final long PAUSE_MILLIS_MAX = 300_000;

    private final RuleContext context;
    private final ActorRef<CheckCommand> checks;
    private long pauseMillis = PAUSE_MILLIS_MIN;
    private long nextMillis = Long.MIN_VALUE;

    CopyCheck(RuleContext context, ActorRef<CheckCommand> checks) {
        this.context = context;
        this.checks = checks;
    }

    @Override
    public void check(Machine machine) {
        long now = context.nowMillis();
        if (machine.meta().origin() == context.self() || !canBeConfirmed(machine, now)) {
            pauseMillis = PAUSE_MILLIS_MIN;
            nextMillis = Math.min(nextMillis, now + pauseMillis);
        } else if (now >= nextMillis) {
            nextMillis = now + pauseMillis;
            pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
            checks.tell(new CheckCommand.CompareNow(() -> {}));
        }
    }

    /** It takes keys to compare, and a voter besides the sender, or else all voters. A replica never counts. */
    private boolean canBeConfirmed(Machine machine, long now) {
        List<Long> others = machine.members().stream()
                .filter(member -> !member.learner() && member.id() != context.self())
                .map(MemberRecord::id)
                .toList();
        long connected = others.stream()
                .filter(id -> context.peerState().connections.isConnected(id, now))
                .count();
        return connected >= Math.min(2, others.size())
                && machine.indexedKeys() > 0
                && context.raftState().view().leader() != 0
                && !context.env().settings().isReplica(machine);
    }
}
