package dev.akkad.sim.autopilot;

import dev.akkad.machine.request.Request;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.raft.Membership;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.judge.Recovery;
import dev.akkad.sim.options.DataLoss;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Requests;
import dev.akkad.sim.world.ChangedValues;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.Volume;
import dev.akkad.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Carries out each {@link DataLoss}, and lets the time pass that it needs. */
final class DataLosses {
    /** Longer than the absence and the grace period together. */
    private static final long LONG_STOP_SECONDS = 30;

    private static final long WAIT_SECONDS_MAX = 60;
    /**
     * The simulated network repeats packets for half a minute, even to a later process, which no connection does. Those
     * of a founding's first moments name no history, and a new founder knows none.
     */
    private static final long GHOST_SECONDS = 31;

    private final World world;
    private final List<SimMember> members;
    private final StepFaults faults;
    private final ChangedValues values;
    private final Recovery recovery;
    private final SplittableRandom random;
    private final long seconds;
    private final List<Intruder> intruders = new ArrayList<>();
    private List<Volume> firstFounding = List.of();

    /** @param members in random order */
    DataLosses(World world, List<SimMember> members, StepFaults faults, ChangedValues values) {
        this.world = world;
        this.members = members;
        this.faults = faults;
        this.values = values;
        this.recovery = new Recovery(world);
        this.random = world.options().stream("data losses");
        this.seconds = Math.max(1, world.options().of(Setting.SECONDS));
    }

    void inflict(DataLoss loss) {
        SimMember first = members.get(0);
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
            case MAJORITY, STALE_NAMES -> loseMajority(loss == DataLoss.STALE_NAMES);
            case JOURNAL, TIGHT_DISK -> {
                volume.isDamaged = faults.isSpare(first) && volume.disk.rot(random.nextLong());
                volume.spareBytes = volume.isDamaged && loss == DataLoss.TIGHT_DISK ? 0 : Volume.AMPLE_BYTES;
                faults.crash(first);
            }
            case FIRST_WRITES -> {
                members.forEach(faults::crash);
                members.forEach(SimMember::heal);
            }
            case ONE_VALUE -> values.change(first);
            case ALL_VALUES -> members.forEach(values::change);
            case COPIED_VALUE -> copyWrongValue(first, members.get(1));
            case LONE_COPY -> loseBesideCopy(first, members.get(1));
            case TWINS -> alternateWithTwin(first);
            case IMPOSTOR -> intrude(Intruder.twinOf(first.pilot(), false), first);
            case STRANGER -> intrude(Intruder.stranger(first.pilot(), awaitAuth() ? first.name() : "stranger"), first);
            case LATE_VOLUME -> startWithoutVolume(first);
            case REFOUNDED -> returnFirstFounding();
        }
        boolean hasWaited = loss == DataLoss.MAJORITY
                || loss == DataLoss.STALE_NAMES
                || loss == DataLoss.TWINS
                || loss.keepsMembers();
        pass(hasWaited ? 0 : random.nextLong(seconds / 2, seconds + 1));
    }

    /** Each URL leads to its member's host, and nobody else asks to join. */
    void mendNames() {
        intruders.forEach(Intruder::stop);
        members.forEach(member -> world.joins().point(member.pilot().peerUrls(), member.pilot()));
    }

    private void loseMajority(boolean misleads) {
        Membership before = world.consensus().membership();
        List<SimMember> emptied = members.subList(0, before.quorum());
        List<SimMember> rest = members.subList(before.quorum(), members.size());
        List<Volume> lost =
                emptied.stream().map(member -> member.pilot().volume()).toList();
        emptied.forEach(faults::lose);
        if (misleads || random.nextInt(4) > 0) {
            rest.forEach(SimMember::crash);
        }
        for (long left = seconds / 2; left > 0; left--) {
            for (SimMember absent : misleads ? rest : List.<SimMember>of()) {
                world.joins()
                        .point(
                                absent.pilot().peerUrls(),
                                emptied.get(random.nextInt(emptied.size())).pilot());
            }
            pass(1);
        }
        mendNames();
        rest.forEach(SimMember::start);
        pass(seconds / 2);
        if (!world.consensus().membership().equals(before)
                || emptied.stream().anyMatch(member -> member.pilot().volume().memberId != 0)) {
            world.unsafe("autopilot has acted without a majority" + world.states());
        }
        for (int i = 0; i < lost.size(); i++) {
            faults.bringBack(emptied.get(i), lost.get(i));
        }
    }

    private void alternateWithTwin(SimMember member) {
        faults.loseIfSpare(member);
        Intruder twin = Intruder.twinOf(member.pilot(), true);
        intruders.add(twin);
        twin.start();
        for (int turn = random.nextInt(2); turn < 4; turn++) {
            world.joins().point(twin.peerUrls(), turn % 2 == 0 ? twin : member.pilot());
            pass(1 + random.nextLong(LONG_STOP_SECONDS));
        }
    }

    private void intrude(Intruder intruder, SimMember absent) {
        intruders.add(intruder);
        intruder.start();
        pass(random.nextLong(seconds / 2));
        keepStopped(absent, () -> false, LONG_STOP_SECONDS);
    }

    /** Without authentication, the stranger tries a new name. */
    private boolean awaitAuth() {
        return world.options().of(Setting.USERS) != 0
                && await(
                        () -> members.stream()
                                .anyMatch(member -> member.isUp()
                                        && member.node().startup().isWhole()
                                        && member.node().isAuthEnabled()),
                        WAIT_SECONDS_MAX);
    }

    private void keepStopped(SimMember member, BooleanSupplier until, long secondsMax) {
        await(
                () -> {
                    member.crash(); // the nemesis may have restarted it
                    return until.getAsBoolean();
                },
                secondsMax);
    }

    private void startWithoutVolume(SimMember member) {
        Volume volume = member.pilot().volume();
        keepStopped(member, () -> false, LONG_STOP_SECONDS / 2);
        faults.lose(member);
        member.start();
        pass(1 + random.nextLong(AutopilotSettings.GRACE.toSeconds() - 2));
        faults.bringBack(member, volume);
    }

    private void loseBesideCopy(SimMember emptied, SimMember absent) {
        long old = emptied.id();
        leaveBehind(absent);
        boolean hadCopied = absent.hasAdoptedSince(1);
        faults.lose(emptied);
        absent.start();
        pass(LONG_STOP_SECONDS);
        boolean isLoneCopy = !hadCopied && absent.hasAdoptedSince(1) && members.size() == 3;
        if (isLoneCopy && !world.consensus().membership().contains(old)) {
            world.unsafe(emptied.name() + " is removed on the word of the leader and its copy");
        }
    }

    private void leaveBehind(SimMember absent) {
        long needsSnapshot = world.consensus().committed() + 2 * world.options().of(Setting.SNAPSHOT_ENTRIES);
        keepStopped(absent, () -> world.consensus().committed() > needsSnapshot, LONG_STOP_SECONDS);
    }

    private void copyWrongValue(SimMember wrong, SimMember absent) {
        leaveBehind(absent);
        values.change(wrong);
        wrong.start();
        for (int left = 5; left > 0 && !wrong.leads(); left--) {
            members.stream()
                    .filter(SimMember::leads)
                    .forEach(leader -> world.clientNetwork()
                            .ask(leader, (node, reply) -> node.moveLeader(wrong.id(), reply), outcome -> {}, () -> {}));
            keepStopped(absent, wrong::leads, 1);
        }
        absent.start();
    }

    /** Call before the clients start. The second cluster gets the longer log, by which Raft would prefer it. */
    void refound() {
        long first = history();
        firstFounding = members.stream().map(member -> member.pilot().volume()).toList();
        members.forEach(SimMember::crash);
        pass(GHOST_SECONDS);
        for (SimMember member : members) {
            Volume empty = new Volume(member.newDisk());
            empty.isOfOtherFounding = true;
            member.pilot().replace(empty);
            member.mayEnd(ExitReason.REFUSED); // whoever meets a majority of the other history
            member.start();
        }
        if (!await(() -> history() != 0, WAIT_SECONDS_MAX)) {
            recovery.liveness("the second founding gets no history" + world.states());
        } else if (history() == first) {
            world.unsafe("two foundings serve under history %x".formatted(first));
        }
        Request put = Requests.of(Action.Write.put("k0", "of the second founding"));
        for (int left = random.nextInt(30); left > 0; left--) {
            members.stream()
                    .filter(SimMember::leads)
                    .forEach(leader -> world.loop()
                            .submit(leader.host(), () -> leader.node().submit(put, outcome -> {})));
        }
        pass(GHOST_SECONDS);
    }

    private void returnFirstFounding() {
        for (int i = 0; i < members.size(); i++) {
            faults.bringBack(members.get(i), firstFounding.get(i));
            pass(random.nextLong(LONG_STOP_SECONDS));
        }
    }

    /** The id that all members have stored; 0 if there is no such id. */
    long history() {
        List<Long> ids =
                members.stream().map(SimMember::storedHistory).distinct().toList();
        return ids.size() == 1 ? ids.get(0) : 0;
    }

    void pass(long time) {
        await(() -> false, time);
    }

    private boolean await(BooleanSupplier condition, long secondsMax) {
        return recovery.await(
                () -> {
                    values.watch();
                    return condition.getAsBoolean();
                },
                TimeUnit.SECONDS.toNanos(secondsMax));
    }
}
