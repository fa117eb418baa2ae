package dev.akkad.sim.autopilot;

import dev.akkad.base.EnumNames;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.member.health.meter.AutopilotLog;
import dev.akkad.member.membership.autopilot.Admissions;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Membership;
import dev.akkad.sim.judge.Judge;
import dev.akkad.sim.judge.Recovery;
import dev.akkad.sim.options.DataLoss;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.ChangedValues;
import dev.akkad.sim.world.PilotHost;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.Volume;
import dev.akkad.sim.world.World;
import dev.akkad.store.memory.DiskFaults.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A run with autopilot: hosts found a cluster, suffer a {@link DataLoss} amid other faults, and must all be voters
 * again after the healing. {@code MemberPilot} checks what they do to their volumes, and {@code RaftInvariants} every
 * majority.
 */
public final class AutopilotRun {
    private static final long HEALS_SECONDS_MAX = 150;
    private static final long OPERATOR_MILLIS = 2000;
    private static final long OPERATOR_PATIENCE_MILLIS = 40_000;
    private static final long TIGHT_SECONDS = 15;
    /** Some comparisons, in which a copy could outvote the right data. */
    private static final long TIE_SECONDS = 30;

    private final World world;
    private final DataLoss loss;
    private final SplittableRandom random;
    private final StepFaults faults;
    private final ChangedValues values;
    private final Recovery recovery;
    private final DataLosses losses;
    /** In random order. */
    private final List<SimMember> members = new ArrayList<>();

    private boolean losesLearner;

    public AutopilotRun(World world) {
        this.world = world;
        this.loss = DataLoss.of(world.options());
        this.random = world.options().stream("autopilot");
        this.faults = new StepFaults(world);
        this.values = new ChangedValues(world);
        this.recovery = new Recovery(world);

        this.losesLearner = loss == DataLoss.LEARNER;
        world.members().forEach(member -> members.add(random.nextInt(members.size() + 1), member));
        this.losses = new DataLosses(world, members, faults, values);
    }

    public void run() {
        world.tally().count("data loss: " + loss);
        losses.mendNames();
        world.startMembers();
        if (loss == DataLoss.FIRST_WRITES) {
            members.stream().skip(1).forEach(member -> member.trouble().fill(File.JOURNAL));
            losses.pass(5);
        } else if (!loss.isInFounding() && !found()) {
            return;
        }
        if (loss == DataLoss.REFOUNDED) {
            losses.refound();
        }
        if (!loss.keepsMembers() && loss != DataLoss.LONE_COPY) {
            members.forEach(member -> member.pilot().afterStep(step -> took(member, step)));
        }
        world.consensus().whenChanged(this::committed);
        world.startClientsAndFaults();
        losses.pass(1 + random.nextInt(5));
        losses.inflict(loss);
        heal();
        new Judge(world).judge();
    }

    private boolean found() {
        if (!require("the founders form a cluster", () -> isWhole() && losses.history() != 0)) {
            return false;
        }
        members.stream().filter(SimMember::leads).findFirst().ifPresent(values::write);
        return require("all store the first write", values::isStored);
    }

    private void took(SimMember member, PilotHost.Step step) {
        if (step == PilotHost.Step.MARKED && loss == DataLoss.ALL_VALUES) {
            world.unsafe(member.name() + " gives up its data, but no majority has better ones");
        } else if (step == PilotHost.Step.FIRST_VOTE_OR_ENTRY && losesLearner && world.isInFaultPhase()) {
            losesLearner = false;
            faults.loseIfSpare(member);
            members.forEach(faults::crash);
        } else {
            faults.after(step, member);
        }
    }

    private void committed(ConfigChange change) {
        world.tally().count("autopilot: " + change.type());
        if (loss.keepsMembers()) {
            world.unsafe("autopilot changed the membership (%s %s), although no disk was lost for good"
                    .formatted(EnumNames.of(change.type()), world.nameOf(change.memberId())));
        }
        for (SimMember member : members) {
            Volume volume = member.pilot().volume();
            boolean isNamed = volume.memberId == change.memberId();
            // A member that is cut off for long gives way to a twin, if its URL leads there.
            boolean mustStay = volume.hasData() && !volume.hasReturned && loss != DataLoss.TWINS;
            if (change.type() == ConfigChange.Type.REMOVE && isNamed && mustStay) {
                world.unsafe(member.name() + " is removed although it has its data");
            } else if (isNamed || !volume.hasData()) {
                faults.after(change.type(), member);
            }
        }
    }

    private void heal() {
        world.nemesis().stop();
        world.calm();
        members.forEach(SimMember::heal);
        losses.mendNames();
        operate();
        for (SimMember member : members) {
            Volume volume = member.pilot().volume();
            if (volume.spareBytes < Volume.AMPLE_BYTES
                    && require(
                            "a damaged member is removed, with or without room",
                            () -> !membership().contains(member.id()))) {
                losses.pass(TIGHT_SECONDS);
                volume.spareBytes = Volume.AMPLE_BYTES;
            }
        }
        BooleanSupplier goal = loss == DataLoss.ALL_VALUES
                ? () -> members.stream().allMatch(AutopilotRun::hasAlarmForAll)
                : this::isWhole;
        boolean isReached = await(goal, HEALS_SECONDS_MAX);
        if (values.hasSpread()) {
            losses.pass(TIE_SECONDS);
            world.tally().count("not healed: a snapshot has copied a wrong value");
        } else if (!isReached && !values.areRight() && members.stream().anyMatch(SimMember::isCopy)) {
            world.tally().count("not healed: a copy and its sender tie with a third");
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
            if ((loss == DataLoss.ONE_VALUE || loss == DataLoss.COPIED_VALUE)
                    && member.leads()
                    && hasAlarmForAll(member)) {
                world.tally().count("alarms for all disarmed by the operator");
                Request disarm = new Request.Alarm(Request.Alarm.Action.DEACTIVATE, 0, Request.AlarmType.CORRUPT);
                world.clientNetwork().ask(member, new Question.Submit(disarm), outcome -> {}, () -> {});
            }
        }
        members.stream().filter(SimMember::leads).forEach(this::replaceByHand);
        world.laterMillis(OPERATOR_MILLIS, this::operate);
    }

    /** Autopilot does not give up a member on the word of the leader and its copy. */
    private void replaceByHand(SimMember leader) {
        AutopilotLog.Wait wait =
                leader.node().meters().autopilot().longestWait(leader.clock().wallMillis());
        if (wait.millis() < OPERATOR_PATIENCE_MILLIS
                || !wait.reason().endsWith(Admissions.UNCONFIRMED_ADVICE)
                || members.stream().noneMatch(SimMember::isCopy)) {
            return;
        }
        for (MemberRecord old : leader.node().members()) {
            if (members.stream().noneMatch(member -> member.isUp() && member.id() == old.id())) {
                world.tally().count("members replaced by the operator");
                Question remove =
                        (node, reply) -> node.changeMembers(MemberChange.Kind.REMOVE, old.id(), old.peerUrls(), reply);
                world.clientNetwork().ask(leader, remove, outcome -> {}, () -> {});
            }
        }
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
        recovery.liveness(Stage.overdue(what, Duration.ofSeconds(HEALS_SECONDS_MAX)) + "\nThe cluster has "
                + world.consensus().describe(membership()) + world.states());
    }
}
