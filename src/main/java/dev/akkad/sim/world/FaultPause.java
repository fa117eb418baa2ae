package dev.akkad.sim.world;

import dev.akkad.sim.check.Prose;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Findings;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Steps in when no write has been answered for a long time, because such a run tests nothing. If no majority has been
 * undisturbed, it heals all faults for a while. Otherwise it suspends new faults, heals nothing, and requires that
 * majority to serve.
 */
final class FaultPause {
    private static final int ELECTIONS = 2;
    private static final long SECONDS = 4;
    private static final long POLL_MILLIS = 500;
    /** At this loss rate most snapshot transfers fail, and each failure costs at least an election time-out. */
    private static final int LOSSY_PERMILLE = 200;

    private static final int LOSSY_FACTOR = 3;

    /** A running check that a majority serves. */
    private record Trial(Disturbances.Majority majority, List<SimMember> members, ServiceCheck service, long until) {}

    private final World world;
    private final long outageNanosMax;
    private long answered;
    private long sinceNanos;
    private @Nullable Trial trial;

    FaultPause(World world) {
        this.world = world;
        this.outageNanosMax = world.electionTimeout().toNanos() * ELECTIONS + TimeUnit.SECONDS.toNanos(SECONDS);
    }

    void start() {
        world.laterMillis(POLL_MILLIS, this::poll);
    }

    private void poll() {
        Trial running = trial;
        if (world.nemesis().isStopped()) {
            if (running != null) {
                running.service().giveUp();
            }
            return;
        }
        long now = world.loop().nowNanos();
        long answers = world.tally().of("writes answered");
        if (running != null) {
            poll(running, now);
        } else if (answers > answered) {
            answered = answers;
            sinceNanos = now;
        } else if (now - sinceNanos >= outageNanosMax) {
            begin(now);
        }
        start();
    }

    private void begin(long now) {
        Disturbances.Majority majority = world.disturbances().majority();
        if (world.options().of(Setting.OUTAGES) == 0 || now - majority.sinceNanos() < outageNanosMax / 2) {
            healForAWhile(now);
            return;
        }
        world.tally().count("majorities tried");
        world.tell(
                "trial",
                "",
                () -> "the majority "
                        + Prose.list(
                                majority.members().stream().map(world::nameOf).toList()));
        List<SimMember> members = world.members().stream()
                .filter(member -> majority.members().contains(member.id()))
                .toList();
        boolean isLossy = world.options().of(Setting.LOSS_PERMILLE) >= LOSSY_PERMILLE;
        long until = now + world.servesWithinNanos() * (isLossy ? LOSSY_FACTOR : 1);
        world.nemesis().suspendUntil(until);
        trial = new Trial(majority, members, new ServiceCheck(world, members, 0), until);
    }

    private void poll(Trial running, long now) {
        boolean isDisturbed = world.disturbances().majority().sinceNanos()
                > running.majority().sinceNanos();
        if (!running.service().isDone() && !isDisturbed && now < running.until()) {
            return;
        }
        if (!running.service().isDone() && !isDisturbed) {
            world.findings()
                    .add(
                            Findings.Kind.LIVENESS,
                            "no fault affects a majority of the members, but there is no answer to %s%s"
                                    .formatted(running.service().unanswered(), world.states()));
        }
        trial = null;
        running.service().giveUp();
        world.nemesis().suspendUntil(now);
        if (running.service().isDone()) {
            sinceNanos = now;
        } else {
            healForAWhile(now);
        }
    }

    private void healForAWhile(long now) {
        world.tally().count("respites");
        world.tell("respite", "", () -> "");
        sinceNanos = now + 2 * outageNanosMax;
        world.nemesis().healAndSuspendUntil(sinceNanos);
    }
}
