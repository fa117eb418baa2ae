package dev.akkad.sim.world;

import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.sim.report.Coverage;
import dev.akkad.sim.report.Findings;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** Observes the actors of one process: counts their failures, and reports a crash loop after all faults ended. */
final class Deaths implements Strikes.Listener {
    private static final int FAILURES_MAX = 20;
    private static final long WINDOW_SECONDS = 10;

    private final World world;
    private final SimMember member;
    private final Map<String, Queue<Long>> failedAtNanos = new HashMap<>();

    Deaths(World world, SimMember member) {
        this.world = world;
        this.member = member;
    }

    @Override
    public void spawned(String actor) {
        world.tally().count(Coverage.SPAWNED + actor);
        world.nemesis().spawned(member, actor);
    }

    @Override
    public void receives(Object message) {
        if (message instanceof RaftCommand.FromPeer payload) {
            world.bounds().checkPayload(member.name(), payload.messages());
            if (member.isObserved()) {
                world.consensus().received(payload.messages());
            }
        }
    }

    @Override
    public void struck(String actor, boolean isBroken) {
        world.disturbances().disturbed(member.id());
        world.tell("struck", member.name(), () -> actor);
        world.tally().count(Coverage.STRUCK + actor);
        if (isBroken || actor.equals("guardian")) { // the guardian has no supervisor

            member.broken(actor);
        }
    }

    @Override
    public void failed(String actor, RuntimeException failure) {
        world.tell("failed", member.name(), () -> actor + ": " + failure);
        if (world.isInFaultPhase()) {
            return;
        }
        long now = world.loop().nowNanos();
        Queue<Long> failures = failedAtNanos.computeIfAbsent(actor, name -> new ArrayDeque<>());
        failures.removeIf(at -> now - at > TimeUnit.SECONDS.toNanos(WINDOW_SECONDS));
        failures.add(now);
        if (failures.size() > FAILURES_MAX) {
            world.findings()
                    .add(
                            Findings.Kind.LIVENESS,
                            "all faults are healed, but %s of %s failed %d times within %d s\nIt last threw %s: %s"
                                    .formatted(
                                            actor,
                                            member.name(),
                                            failures.size(),
                                            WINDOW_SECONDS,
                                            failure.getClass().getSimpleName(),
                                            failure.getMessage()));
        }
    }
}
