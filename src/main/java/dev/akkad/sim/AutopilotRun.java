package dev.akkad.sim;

import dev.akkad.machine.Request;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Membership;
import dev.akkad.store.memory.DiskFaults.File;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A run with autopilot: hosts found a cluster, suffer a {@link DataLoss} amid other faults, and must all be voters
 * again after the healing. {@link Pilot} checks the ids that they take, and {@link ConsensusWatch} every majority.
 */
final class AutopilotRun {
    private static final long HEALS_SECONDS_MAX = 150;
    private static final long OPERATOR_MILLIS = 2000;

    private final World world;
    private final DataLoss loss;
    private final SplittableRandom random;
    private final StepFaults faults;
    private final ChangedValues values;
    private final Recovery recovery;
    private final long seconds;
    /** In random order. */
    private final List<SimMember> members = new ArrayList<>();

    private boolean losesLearner;

    AutopilotRun(World world) {
        this.world = world;
        this.loss = DataLoss.of(world.options());
        this.random = world.options().stream("autopilot");
        this.faults = new StepFaults(world);
        this.values = new ChangedValues(world);
        this.recovery = new Recovery(world);
        this.seconds = Math.max(1, world.options().of(Setting.SECONDS));
        this.losesLearner = loss == DataLoss.LEARNER;
        world.members().forEach(member -> members.add(random.nextInt(members.size() + 1), member));
    }

    void run() {
        world.tally().count("data loss: " + loss);
        world.startMembers();
        if (loss == DataLoss.FIRST_WRITES) {
            members.stream().skip(1).forEach(member -> member.trouble().fill(File.JOURNAL));
            pass(5);
        } else if (!loss.isInFounding() && !found()) {
            return;
        }
        members.forEach(member -> member.pilot().afterStep(step -> took(member, step)));
        world.consensus().whenChanged(this::committed);
        world.startClientsAndFaults();
        pass(1 + random.nextInt(5));
        loseData(members.get(0));
        pass(loss == DataLoss.MAJORITY ? 0 : random.nextLong(seconds / 2, seconds + 1));
        heal();
        new Judge(world).judge();
    }

    private boolean found() {
        if (!require("the founders form a cluster", this::isWhole)) {
            return false;
        }
        members.stream().filter(SimMember::leads).findFirst().ifPresent(values::write);
        return require("all store the first write", values::isStored);
    }

    private void loseData(SimMember first) {
        Volume volume = first.pilot().volume();
        switch (loss) {
            case IN_FOUNDING, LEARNER -> faults.loseIfSpare(first);
            case DISKS -> {
                faults.loseIfSpare(first);
                pass(random.nextBoolean() ? 0 : random.nextLong(seconds));
                faults.loseIfSpare(members.get(members.size() - 1));
            }
            case OLD_VOLUME -> {
                faults.lose(first);
                pass(random.nextLong(seconds));
                faults.bringBack(first, volume);
            }
            case MAJORITY -> loseMajority();
            case JOURNAL -> {
                volume.isDamaged = faults.isSpare(first) && volume.disk.rot(random.nextLong());
                faults.crash(first);
            }
            case FIRST_WRITES -> {
                members.forEach(faults::crash);
                members.forEach(SimMember::heal);
            }
            case ONE_VALUE -> values.change(first);
            case ALL_VALUES -> members.forEach(values::change);
        }
    }

    private void loseMajority() {
        Membership before = membership();
        List<SimMember> emptied = members.subList(0, before.quorum());
        List<SimMember> rest = members.subList(before.quorum(), members.size());
        List<Volume> lost =
                emptied.stream().map(member -> member.pilot().volume()).toList();
        emptied.forEach(faults::lose);
        if (random.nextInt(4) > 0) {
            rest.forEach(SimMember::crash);
        }
        pass(seconds / 2);
        rest.forEach(SimMember::start);
        pass(seconds / 2);
        if (!membership().equals(before)
                || emptied.stream().anyMatch(member -> member.pilot().volume().memberId != 0)) {
            unsafe("autopilot has acted without a majority: " + world.states());
        }
        for (int i = 0; i < lost.size(); i++) {
            faults.bringBack(emptied.get(i), lost.get(i));
        }
    }

    private void took(SimMember member, Pilot.Step step) {
        boolean isOutvoted = member.pilot().volume().isDamaged && loss != DataLoss.ALL_VALUES;
        if (step == Pilot.Step.MARKED && !isOutvoted && !values.hasSpread()) {
            unsafe(member.name() + " gives up its data, but no majority has better ones");
        } else if (step == Pilot.Step.FIRST_VOTE_OR_ENTRY && losesLearner && world.isInFaultPhase()) {
            losesLearner = false;
            faults.loseIfSpare(member);
            members.forEach(faults::crash);
        } else {
            faults.after(step, member);
        }
    }

    private void committed(ConfigChange change) {
        world.tally().count("autopilot: " + change.type());
        for (SimMember member : members) {
            Volume volume = member.pilot().volume();
            boolean isNamed = volume.memberId == change.memberId();
            if (change.type() == ConfigChange.Type.REMOVE && isNamed && volume.hasData() && !volume.hasReturned) {
                unsafe(member.name() + " is removed although it has its data");
            } else if (isNamed || !volume.hasData()) {
                faults.after(change.type(), member);
            }
        }
    }

    private void heal() {
        world.nemesis().stop();
        world.calm();
        members.forEach(SimMember::heal);
        operate();
        BooleanSupplier goal = loss == DataLoss.ALL_VALUES
                ? () -> members.stream().allMatch(AutopilotRun::hasAlarmForAll)
                : this::isWhole;
        boolean isReached = await(goal, HEALS_SECONDS_MAX);
        if (values.hasSpread()) {
            world.tally().count("not healed: a snapshot has copied a wrong value");
        } else if (!isReached && loss.isInFounding() && faults.hasCostTheMajority()) {
            world.tally().count("not healed: too few founders have a log");
        } else if (!isReached) {
            stalled(loss == DataLoss.ALL_VALUES ? "the alarm is raised" : "all are voters, without an alarm");
        } else if (loss != DataLoss.ALL_VALUES && world.findings().isEmpty()) {
            world.tally().count("clusters healed");
            recovery.converge();
        }
    }

    /** Restarts processes, and disarms the alarm of a comparison that was a tie only because a member was away. */
    private void operate() {
        for (SimMember member : members) {
            member.start();
            if (loss == DataLoss.ONE_VALUE && member.leads() && hasAlarmForAll(member)) {
                world.tally().count("alarms for all disarmed by the operator");
                Request disarm = new Request.Alarm(Request.Alarm.Action.DEACTIVATE, 0, Request.AlarmType.CORRUPT);
                world.clientNetwork().ask(member, new Question.Submit(disarm), outcome -> {}, () -> {});
            }
        }
        world.laterMillis(OPERATOR_MILLIS, this::operate);
    }

    private static boolean hasAlarmForAll(SimMember member) {
        return member.isUp() && member.node().status().alarms().stream().anyMatch(alarm -> alarm.memberId() == 0);
    }

    private boolean isWhole() {
        return membership()
                        .equals(Membership.ofVoters(
                                members.stream().map(SimMember::id).toList()))
                && values.areRight()
                && members.stream()
                        .allMatch(member -> member.isUp()
                                && member.node().whenReady().isDone()
                                && member.node().status().alarms().isEmpty());
    }

    private Membership membership() {
        return world.consensus().membership();
    }

    private void pass(long time) {
        await(() -> false, time);
    }

    private boolean await(BooleanSupplier condition, long secondsMax) {
        return recovery.await(
                () -> values.hasSpread() || condition.getAsBoolean(), TimeUnit.SECONDS.toNanos(secondsMax));
    }

    private boolean require(String what, BooleanSupplier condition) {
        if (!await(condition, HEALS_SECONDS_MAX)) {
            stalled(what);
        }
        return world.findings().isEmpty();
    }

    private void stalled(String what) {
        recovery.liveness(
                "not within %d s: %s: %s %s".formatted(HEALS_SECONDS_MAX, what, membership(), world.states()));
    }

    private void unsafe(String text) {
        world.findings().add(Findings.Kind.SAFETY, text);
    }
}
