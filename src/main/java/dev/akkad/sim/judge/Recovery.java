package dev.akkad.sim.judge;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.raft.Membership;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.world.CallText;
import dev.akkad.sim.world.KeptLease;
import dev.akkad.sim.world.ServiceCheck;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.SimWatcher;
import dev.akkad.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The liveness checks after the fault phase: first a bare majority must serve, then all members, and finally all must
 * converge on the same state.
 */
public final class Recovery {
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int ELECTIONS_MAX = 30;
    private static final long SECONDS_MAX = 20;
    private static final long ATTEMPT_MILLIS = 1000;
    private static final long LEFT_BEHIND_MAX = 300;
    private static final long LEAVE_BEHIND_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int SETTLE_ELECTIONS = 10;
    private static final long SETTLE_SECONDS = 3;
    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The leader may have been among those who were just restarted. */
    private static final int CATCH_UP_ELECTIONS = 4;

    private final World world;
    private final SplittableRandom random;
    private final Map<Long, Response.HashKv> hashes = new TreeMap<>();

    public Recovery(World world) {
        this.world = world;
        this.random = world.options().stream("recovery");
    }

    /** Runs until the cluster has recovered or a check has failed. */
    public void run() {
        world.nemesis().stop();
        world.recruiter().stop();
        world.calm();
        world.members().forEach(SimMember::heal);
        world.loop()
                .run(
                        Long.MAX_VALUE,
                        () -> !world.findings().isEmpty()
                                || world.members().stream().noneMatch(SimMember::isHeldUp));
        if (hasNewMembers()) {
            settle();
        }
        world.later(0, this::clearAlarms);
        Minority minority = Minority.values()[world.options().count(Setting.MINORITY)];
        if (!(minority == Minority.DEAD ? servesWithout() : servesBeside(minority))) {
            return;
        }
        converge();
    }

    /** All members must serve, and reach the same state. */
    public void converge() {
        world.network().traffic().reset();
        world.members().forEach(SimMember::start);
        if (!catchUp() || !serves(survivors(), "all members", timeoutNanos()) || !removedLeave()) {
            return;
        }
        // A log of a few entries overflows faster than a slow disk takes them, and then another snapshot is right.
        if (world.options().of(Setting.QUEUES) == 0) {
            world.network().traffic().checkSnapshots(world.findings(), world::nameOf);
        }
        stopNonMembers();
        world.stopWork();
        world.watchers().forEach(SimWatcher::hurry);
        if (await(this::isQuiet)) {
            compareHashes();
        } else {
            reportUnconverged();
        }
    }

    /** Once a majority serves, every member must soon apply what is committed. */
    private boolean catchUp() {
        long committed = world.consensus().committed();
        boolean done = await(
                () -> survivors().stream()
                        .allMatch(member ->
                                member.isUp() && member.node().status().raft().applied() >= committed),
                CATCH_UP_NANOS + world.electionTimeout().toNanos() * CATCH_UP_ELECTIONS);
        if (!done) {
            liveness("all faults are healed, but not every member applies the entries up to %d%s"
                    .formatted(committed, world.states()));
        }
        return done;
    }

    /** A bare majority must recover and serve while the other members are down. */
    private boolean servesWithout() {
        List<SimMember> core = core(List.of());
        for (SimMember member : world.members()) {
            if (core.contains(member)) {
                member.start();
            } else {
                member.crash();
            }
        }
        if (core.isEmpty() || !serves(core, "a majority without the others", timeoutNanos())) {
            return false;
        }
        leaveBehind();
        return true;
    }

    /** If the log is short, commits enough for the stopped members to need a snapshot when they return. */
    private void leaveBehind() {
        long entries =
                world.options().of(Setting.SNAPSHOT_ENTRIES) + world.options().of(Setting.CATCH_UP_ENTRIES);
        long wanted = world.consensus().committed() + entries;
        if (entries <= LEFT_BEHIND_MAX) {
            world.loop()
                    .run(
                            world.loop().nowNanos() + LEAVE_BEHIND_NANOS,
                            () -> world.consensus().committed() >= wanted
                                    || !world.findings().isEmpty());
        }
    }

    /** Recovers all members, then gives the largest minority, leader included, a fault. The rest must serve. */
    private boolean servesBeside(Minority minority) {
        world.members().forEach(SimMember::start);
        if (!serves(survivors(), "all members", timeoutNanos())) {
            return false;
        }
        List<SimMember> leaders = survivors().stream().filter(SimMember::leads).toList();
        List<SimMember> core = core(leaders);
        List<SimMember> others =
                survivors().stream().filter(member -> !core.contains(member)).toList();
        if (core.isEmpty() || others.isEmpty()) {
            return world.findings().isEmpty();
        }
        KeptLease lease = new KeptLease(world, "", core);
        if (!await(lease::isHeld, timeoutNanos())) {
            liveness("all faults are healed, but no lease is granted" + world.states());
            return false;
        }
        String harm = minority.text() + " " + names(others);
        world.tell("minority", "", () -> harm);
        others.forEach(member -> minority.harm(world, member));
        world.tally().count("minority " + minority);
        long until = world.loop().nowNanos() + lease.nanos() * 3 / 2;
        String who = "with " + harm + ", the other members";
        boolean done = serves(core, who, world.servesWithinNanos());
        world.loop().run(until, () -> !world.findings().isEmpty() || lease.isLost());
        // Once more: by now the queues of the others may be full.
        done = done && serves(core, who, world.servesWithinNanos());
        if (lease.isLost()) {
            world.unsafe("with %s, a lease of %d s expired, although its keep-alives went to a sound majority"
                    .formatted(harm, TimeUnit.NANOSECONDS.toSeconds(lease.nanos())));
        }
        lease.release();
        others.forEach(SimMember::crash);
        others.forEach(SimMember::heal);
        world.network().mend();
        return done && world.findings().isEmpty();
    }

    private static String names(List<SimMember> members) {
        return Prose.list(members.stream().map(SimMember::name).toList());
    }

    public void liveness(String text) {
        if (world.findings().isEmpty()) {
            world.findings().add(Findings.Kind.LIVENESS, text);
        }
    }

    /** Repeats, because an alarm may still be in flight when the first ones are cleared. */
    public void clearAlarms() {
        world.operator().clearAlarms();
        world.laterMillis(ATTEMPT_MILLIS, this::clearAlarms);
    }

    private boolean hasNewMembers() {
        return world.options().of(Setting.REPLICAS) > 0
                || Fault.OF_MEMBERSHIP.stream()
                        .anyMatch(fault -> world.options().perMinute(fault) > 0);
    }

    /** Lets membership changes in flight commit or fail: choosing a majority needs the final membership. */
    private void settle() {
        world.members().forEach(SimMember::start);
        long until = world.loop().nowNanos()
                + world.electionTimeout().toNanos() * SETTLE_ELECTIONS
                + TimeUnit.SECONDS.toNanos(SETTLE_SECONDS);
        world.loop().run(until, () -> !world.findings().isEmpty());
    }

    /** The current members that are not permanently lost. */
    private List<SimMember> survivors() {
        return world.members().stream()
                .filter(member -> membership().contains(member.id()))
                .filter(member -> !world.isLost(member.id()))
                .toList();
    }

    private Membership membership() {
        return world.consensus().membership();
    }

    /** A bare quorum of voters, leaving out {@code unwanted} where possible. */
    private List<SimMember> core(List<SimMember> unwanted) {
        Membership membership = membership();
        List<SimMember> left = new ArrayList<>(survivors().stream()
                .filter(member -> membership.isVoter(member.id()))
                .toList());
        if (left.size() < membership.quorum()) {
            world.findings()
                    .add(
                            Findings.Kind.INTERNAL,
                            "the faults left no majority of "
                                    + world.consensus().describe(membership));
            return List.of();
        }
        for (SimMember member : unwanted) {
            if (left.size() > membership.quorum()) {
                left.remove(member);
            }
        }
        while (left.size() > membership.quorum()) {
            left.remove(random.nextInt(left.size()));
        }
        return left;
    }

    /** A removed member must learn of its removal and exit, unless it knows none of the current members. */
    private boolean removedLeave() {
        boolean done = await(() -> removed().isEmpty());
        if (!done && world.findings().isEmpty()) {
            world.findings()
                    .add(Findings.Kind.LIVENESS, "a removed member must exit, but " + names(removed()) + " did not");
        }
        return done && world.findings().isEmpty();
    }

    /** A member removed before it knew any peer waits for ever, and so would its watchers. */
    private void stopNonMembers() {
        nonMembers().forEach(SimMember::crash);
    }

    private Stream<SimMember> nonMembers() {
        return world.members().stream().filter(member -> !membership().contains(member.id()));
    }

    private List<SimMember> removed() {
        return nonMembers()
                .filter(member -> member.isUp() && world.consensus().knowsMembers(member.id()))
                .toList();
    }

    private long timeoutNanos() {
        return world.electionTimeout().toNanos() * ELECTIONS_MAX + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
    }

    private boolean await(BooleanSupplier condition) {
        return await(condition, timeoutNanos());
    }

    public boolean await(BooleanSupplier condition, long nanos) {
        long limit = world.loop().nowNanos() + nanos;
        while (world.findings().isEmpty() && world.loop().nowNanos() < limit) {
            if (condition.getAsBoolean()) {
                return true;
            }
            world.loop()
                    .run(
                            world.loop().nowNanos() + SLICE_NANOS,
                            () -> !world.findings().isEmpty());
        }
        return condition.getAsBoolean();
    }

    /** Each member must answer a put, a get and a keep-alive within {@code nanos}. */
    private boolean serves(List<SimMember> members, String who, long nanos) {
        ServiceCheck service = new ServiceCheck(world, members, 0);
        boolean done = await(service::isDone, nanos);
        if (!done) {
            liveness("%s must serve, but there is no answer to %s%s"
                    .formatted(who, service.unanswered(), world.states()));
        }
        return done && world.findings().isEmpty();
    }

    /** Whether all members and watchers are at the last revision, and all backups and leases have ended. */
    private boolean isQuiet() {
        long last = world.revisions().last();
        return survivors().stream().allMatch(member -> isAt(member, last))
                && world.watchers().stream().allMatch(watcher -> watcher.isAt(last))
                && !world.operator().waitsForBackup()
                && world.leases().isOver(world.revisions());
    }

    /** Also requires that no request is pending, so that the member stays at the revision. */
    private static boolean isAt(SimMember member, long revision) {
        if (!member.isUp()) {
            return false;
        }
        MemberStatus status = member.node().status();
        return status.store().revision() == revision && status.raft().pending() == 0;
    }

    /** Reports what did not converge. */
    private void reportUnconverged() {
        if (!world.findings().isEmpty()) {
            return;
        }
        long last = world.revisions().last();
        List<String> behind = world.watchers().stream()
                .filter(watcher -> !watcher.isAt(last))
                .map(SimWatcher::name)
                .toList();
        world.findings()
                .add(
                        Findings.Kind.LIVENESS,
                        "all faults are healed, but the cluster does not come to rest at revision " + last
                                + (behind.isEmpty() ? "" : ". Events are still owed to " + Prose.list(behind))
                                + (world.operator().waitsForBackup() ? ". A backup does not end" : "")
                                + (world.leases().isOver(world.revisions()) ? "" : ". Some leases do not end")
                                + world.states());
    }

    private void compareHashes() {
        askForHashes();
        if (!await(this::areOfOneState)) {
            world.findings()
                    .add(
                            Findings.Kind.LIVENESS,
                            "the members do not all return a hash of the same revision" + hashLines());
        } else if (hashes.values().stream().distinct().count() > 1) {
            world.unsafe("the members' data differ, because their hashes of one revision do" + hashLines());
        } else {
            world.tally().add("hashes compared", hashes.size());
        }
    }

    private String hashLines() {
        return hashes.entrySet().stream()
                .map(hash -> "\n" + world.nameOf(hash.getKey()) + " answers: "
                        + CallText.of(new Outcome.Done(hash.getValue())))
                .collect(Collectors.joining());
    }

    private void askForHashes() {
        hashes.clear();
        for (SimMember member : survivors()) {
            world.loop()
                    .submit(
                            member.host(),
                            () -> member.node().hashKv(0, outcome -> {
                                if (outcome instanceof Outcome.Done done
                                        && done.response() instanceof Response.HashKv hash) {
                                    hashes.put(member.id(), hash);
                                }
                            }));
        }
    }

    /** A compaction creates no revision, so some members may not have applied it yet; then asks all again. */
    private boolean areOfOneState() {
        if (hashes.size() < survivors().size()) {
            return false;
        }
        boolean one = hashes.values().stream()
                        .map(hash -> List.of(hash.revision(), hash.compactRevision()))
                        .distinct()
                        .count()
                == 1;
        if (!one) {
            askForHashes();
        }
        return one;
    }
}
