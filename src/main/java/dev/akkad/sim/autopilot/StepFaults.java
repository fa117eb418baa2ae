package dev.akkad.sim.autopilot;

import dev.akkad.raft.Membership;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.Volume;
import dev.akkad.sim.world.World;
import java.util.List;
import java.util.SplittableRandom;

/** Takes disks away, and aims faults at the steps of autopilot, which faults at random times would rarely meet. */
final class StepFaults {
    private static final List<Fault> AROUND =
            List.of(Fault.CRASH, Fault.CRASH_ALL, Fault.ISOLATE_LEADER, Fault.PARTITION, Fault.PAUSE, Fault.DISK_STALL);
    /** Longer than the absence after which a member may be replaced. */
    private static final int PAUSE_MILLIS_MAX = 15_000;

    private static final int DELAY_MILLIS_MAX = 300;

    private final World world;
    private final SplittableRandom random;
    private final int stepsPerFault;
    private boolean hasLostLog;

    StepFaults(World world) {
        this.world = world;
        this.random = world.options().stream("step faults");
        this.stepsPerFault = random.nextInt(2, 9);
    }

    /** @param member the host that took the step, or for which the leader took it */
    void after(Enum<?> step, SimMember member) {
        if (random.nextInt(stepsPerFault) == 0) {
            world.laterMillis(random.nextBoolean() ? 0 : random.nextInt(DELAY_MILLIS_MAX), () -> {
                if (!world.nemesis().isStopped()) {
                    world.tally().count("faults after " + step);
                    strike(member);
                }
            });
        }
    }

    private void strike(SimMember member) {
        switch (random.nextInt(6)) {
            case 0 -> crash(member);
            case 1 -> world.members().stream().filter(SimMember::leads).forEach(this::crash);
            case 2 -> pause(member);
            case 3 -> loseIfSpare(member);
            default -> world.nemesis().strike(AROUND.get(random.nextInt(AROUND.size())));
        }
    }

    void crash(SimMember member) {
        member.crash();
        world.nemesis().restartLater(member);
    }

    private void pause(SimMember member) {
        Host host = member.pilot().host();
        if (host != null) {
            world.loop().pause(host);
            world.laterMillis(
                    random.nextInt(PAUSE_MILLIS_MAX), () -> world.loop().resume(host));
        }
    }

    void loseIfSpare(SimMember member) {
        if (isSpare(member)
                || world.members().stream().noneMatch(each -> each.pilot().hasTakenPart())) {
            lose(member);
        }
    }

    void lose(SimMember member) {
        world.tell("fault", Fault.WIPE.key(), member::name);
        world.tally().count("disks lost");
        hasLostLog |= member.pilot().volume().hasLog;
        member.pilot().replace(new Volume(member.newDisk()));
        world.nemesis().restartLater(member);
    }

    void bringBack(SimMember member, Volume old) {
        world.tell("note", member.name(), () -> "its old volume returns");
        world.tally().count("old volumes returned");
        old.hasReturned = true;
        member.pilot().replace(old);
        world.nemesis().restartLater(member);
    }

    boolean isSpare(SimMember member) {
        // The removal of a returned volume may be under way.
        return isSoundMajority(world.members().stream()
                .filter(other -> other != member && !other.pilot().volume().hasReturned)
                .toList());
    }

    /** In founding, one lost disk can be enough: those who have yet to found cannot prove that they lost nothing. */
    boolean hasCostTheMajority() {
        return hasLostLog && !isSoundMajority(world.members());
    }

    private boolean isSoundMajority(List<SimMember> members) {
        Membership membership = world.consensus().membership();
        long sound = members.stream()
                .filter(member -> member.pilot().volume().isSound() && membership.isVoter(member.id()))
                .count();
        return sound >= membership.quorum();
    }
}
