package dev.akkad.sim;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Looks after a cluster in which no write has been answered for long, which shows nothing. Where no majority has been
 * left alone, all is mended for a while. Where one has, nothing more is done to it and nothing mended: it must serve.
 */
final class FaultPause {
    private static final int ELECTIONS = 2;
    private static final long SECONDS = 4;
    private static final long LOOK_MILLIS = 500;
    /** With so much loss most transfers of a snapshot fail, each at the cost of an election time-out or more. */
    private static final int LOSSY_PERMILLE = 200;

    private static final int LOSSY_PATIENCE = 3;

    /** A majority that must show that it serves. */
    private record Trial(Disturbances.Majority majority, List<SimMember> members, Service service, long until) {}

    private final World world;
    private final long patienceNanos;
    private long answered;
    private long sinceNanos;
    private @Nullable Trial trial;

    FaultPause(World world) {
        this.world = world;
        this.patienceNanos = world.electionTimeout().toNanos() * ELECTIONS + TimeUnit.SECONDS.toNanos(SECONDS);
    }

    void start() {
        world.laterMillis(LOOK_MILLIS, this::look);
    }

    private void look() {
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
            look(running, now);
        } else if (answers > answered) {
            answered = answers;
            sinceNanos = now;
        } else if (now - sinceNanos >= patienceNanos) {
            begin(now);
        }
        start();
    }

    private void begin(long now) {
        Disturbances.Majority majority = world.disturbances().majority();
        if (world.options().of(Setting.OUTAGES) == 0 || now - majority.sinceNanos() < patienceNanos / 2) {
            rest(now);
            return;
        }
        world.tally().count("majorities tried");
        world.tell("trial", "", majority::toString);
        List<SimMember> members = world.members().stream()
                .filter(member -> majority.members().contains(member.id()))
                .toList();
        boolean isLossy = world.options().of(Setting.LOSS_PERMILLE) >= LOSSY_PERMILLE;
        long until = now + world.servesWithinNanos() * (isLossy ? LOSSY_PATIENCE : 1);
        world.nemesis().holdUntil(until);
        trial = new Trial(majority, members, new Service(world, members, 0), until);
    }

    private void look(Trial running, long now) {
        boolean isDisturbed = world.disturbances().majority().sinceNanos()
                > running.majority().sinceNanos();
        if (!running.service().isDone() && !isDisturbed && now < running.until()) {
            return;
        }
        if (!running.service().isDone() && !isDisturbed) {
            world.findings()
                    .add(
                            Findings.Kind.LIVENESS,
                            "nothing has happened to a majority, but it does not answer %s: %s"
                                    .formatted(running.service().owing(), world.states()));
        }
        trial = null;
        running.service().giveUp();
        world.nemesis().holdUntil(now);
        if (running.service().isDone()) {
            sinceNanos = now;
        } else {
            rest(now);
        }
    }

    private void rest(long now) {
        world.tally().count("respites");
        world.tell("respite", "", () -> "");
        sinceNanos = now + 2 * patienceNanos;
        world.nemesis().restUntil(sinceNanos);
    }
}
