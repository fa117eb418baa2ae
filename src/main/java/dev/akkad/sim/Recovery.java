package dev.akkad.sim;

import dev.akkad.machine.Outcome;
import dev.akkad.machine.Response;
import dev.akkad.member.MemberStatus;
import dev.akkad.raft.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * What must come back once nothing goes wrong any more: first a majority without the others, then everybody; and then
 * all must be the same.
 */
final class Recovery {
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

    Recovery(World world) {
        this.world = world;
        this.random = world.options().stream("recovery");
    }

    /** Runs on until all is well again, or it is clear that it will not be. */
    void run() {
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
        world.members().forEach(SimMember::start);
        if (!catchUp() || !serves(survivors(), "everybody", patienceNanos()) || !removedLeave()) {
            return;
        }
        switchOffStrangers();
        world.stopWork();
        world.watchers().forEach(SimWatcher::hurry);
        if (await(this::isQuiet)) {
            compareHashes();
        } else {
            complain();
        }
    }

    /** A majority serves already: every member applies what that has committed, and soon. */
    private boolean catchUp() {
        long committed = world.consensus().committed();
        boolean done = await(
                () -> survivors().stream()
                        .allMatch(member ->
                                member.isUp() && member.node().status().raft().applied() >= committed),
                CATCH_UP_NANOS + world.electionTimeout().toNanos() * CATCH_UP_ELECTIONS);
        if (!done) {
            liveness("all healed, but not every member applies up to %d: %s".formatted(committed, world.states()));
        }
        return done;
    }

    /** A majority comes back from whatever there was, alone. */
    private boolean servesWithout() {
        List<SimMember> core = core(List.of());
        for (SimMember member : world.members()) {
            if (core.contains(member)) {
                member.start();
            } else {
                member.crash();
            }
        }
        if (core.isEmpty() || !serves(core, "a majority without the others", patienceNanos())) {
            return false;
        }
        leaveBehind();
        return true;
    }

    /** Where a log is short the others shall need a snapshot when they come back. */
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

    /** All are well again; then as many as nobody needs are half dead, the leader among them, and must not matter. */
    private boolean servesBeside(Minority minority) {
        world.members().forEach(SimMember::start);
        if (!serves(survivors(), "everybody", patienceNanos())) {
            return false;
        }
        List<SimMember> leaders = survivors().stream().filter(SimMember::leads).toList();
        List<SimMember> core = core(leaders);
        List<SimMember> others =
                survivors().stream().filter(member -> !core.contains(member)).toList();
        if (core.isEmpty() || others.isEmpty()) {
            return world.findings().isEmpty();
        }
        KeptLease lease = new KeptLease(world, "kept", core);
        if (!await(lease::isHeld, patienceNanos())) {
            liveness("everybody healed, but no lease is granted: " + world.states());
            return false;
        }
        world.tell("minority", "", () -> minority + " " + names(others));
        others.forEach(member -> minority.harm(world, member));
        world.tally().count("minority " + minority);
        long until = world.loop().nowNanos() + lease.nanos() * 3 / 2;
        String who = "a majority beside " + names(others) + " " + minority;
        boolean done = serves(core, who, world.servesWithinNanos());
        world.loop().run(until, () -> !world.findings().isEmpty() || lease.isLost());
        // Once more: by now the queues of the others may be full.
        done = done && serves(core, who, world.servesWithinNanos());
        if (lease.isLost()) {
            world.findings()
                    .add(
                            Findings.Kind.SAFETY,
                            "a lease of %d s ended, though a majority beside %s %s was asked in time to renew it"
                                    .formatted(TimeUnit.NANOSECONDS.toSeconds(lease.nanos()), names(others), minority));
        }
        lease.release();
        others.forEach(SimMember::crash);
        others.forEach(SimMember::heal);
        world.network().mend();
        return done && world.findings().isEmpty();
    }

    private static List<String> names(List<SimMember> members) {
        return members.stream().map(SimMember::name).toList();
    }

    private void liveness(String text) {
        if (world.findings().isEmpty()) {
            world.findings().add(Findings.Kind.LIVENESS, text);
        }
    }

    /** An alarm may still be on its way when the first ones are cleared. */
    private void clearAlarms() {
        world.operator().clearAlarms();
        world.laterMillis(ATTEMPT_MILLIS, this::clearAlarms);
    }

    private boolean hasNewMembers() {
        return Fault.OF_MEMBERSHIP.stream().anyMatch(fault -> world.options().perMinute(fault) > 0);
    }

    /** What of the membership is still under way comes or does not: a majority can be named only when it is known. */
    private void settle() {
        world.members().forEach(SimMember::start);
        long until = world.loop().nowNanos()
                + world.electionTimeout().toNanos() * SETTLE_ELECTIONS
                + TimeUnit.SECONDS.toNanos(SETTLE_SECONDS);
        world.loop().run(until, () -> !world.findings().isEmpty());
    }

    /** Members that take part and can. */
    private List<SimMember> survivors() {
        return world.members().stream()
                .filter(member -> membership().contains(member.id()))
                .filter(member -> !world.isLost(member.id()))
                .toList();
    }

    private Membership membership() {
        return world.consensus().membership();
    }

    /** As few voters as can decide, without some if they are not needed. */
    private List<SimMember> core(List<SimMember> unwanted) {
        Membership membership = membership();
        List<SimMember> left = new ArrayList<>(survivors().stream()
                .filter(member -> membership.isVoter(member.id()))
                .toList());
        if (left.size() < membership.quorum()) {
            world.findings().add(Findings.Kind.INTERNAL, "the nemesis left no majority of " + membership);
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

    /** Who is no member any more learns of it from the others, and ends; but not who knows none of them. */
    private boolean removedLeave() {
        boolean done = await(() -> removed().isEmpty());
        if (!done && world.findings().isEmpty()) {
            world.findings()
                    .add(
                            Findings.Kind.LIVENESS,
                            "removed, and still there: "
                                    + removed().stream().map(SimMember::name).toList());
        }
        return done && world.findings().isEmpty();
    }

    /** Who was removed before it knew anybody waits for ever, and so would those who watch there. */
    private void switchOffStrangers() {
        strangers().forEach(SimMember::crash);
    }

    private Stream<SimMember> strangers() {
        return world.members().stream().filter(member -> !membership().contains(member.id()));
    }

    private List<SimMember> removed() {
        return strangers()
                .filter(member -> member.isUp() && world.consensus().knowsMembers(member.id()))
                .toList();
    }

    private long patienceNanos() {
        return world.electionTimeout().toNanos() * ELECTIONS_MAX + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
    }

    private boolean await(BooleanSupplier condition) {
        return await(condition, patienceNanos());
    }

    private boolean await(BooleanSupplier condition, long nanos) {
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

    /** Each of them must do what clients ask of it, and that within a bounded time. */
    private boolean serves(List<SimMember> members, String who, long nanos) {
        Service service = new Service(world, members, 0);
        boolean done = await(service::isDone, nanos);
        if (!done) {
            liveness("%s must serve, but does not answer %s: %s".formatted(who, service.owing(), world.states()));
        }
        return done && world.findings().isEmpty();
    }

    /** Nothing is left to be done: all have applied the same, and watchers have seen it. */
    private boolean isQuiet() {
        long last = world.chronicle().last();
        return survivors().stream().allMatch(member -> isAt(member, last))
                && world.watchers().stream().allMatch(watcher -> watcher.isAt(last))
                && !world.operator().waitsForBackup()
                && world.leases().isOver(world.chronicle());
    }

    /** And nobody waits there for anything, so that it stays so. */
    private static boolean isAt(SimMember member, long revision) {
        if (!member.isUp()) {
            return false;
        }
        MemberStatus status = member.node().status();
        return status.store().revision() == revision && status.raft().pending() == 0;
    }

    /** Says what did not come to rest. */
    private void complain() {
        if (!world.findings().isEmpty()) {
            return;
        }
        long last = world.chronicle().last();
        List<String> behind = world.watchers().stream()
                .filter(watcher -> !watcher.isAt(last))
                .map(SimWatcher::name)
                .toList();
        world.findings()
                .add(
                        Findings.Kind.LIVENESS,
                        "all healed, but it does not come to rest at revision %d: members %s, watchers behind %s,"
                                        .formatted(last, world.states(), behind)
                                + (world.operator().waitsForBackup() ? " a backup does not end" : "")
                                + (world.leases().isOver(world.chronicle()) ? "" : " leases do not end"));
    }

    private void compareHashes() {
        askForHashes();
        if (!await(this::areOfOneState)) {
            world.findings().add(Findings.Kind.LIVENESS, "not every member told the hash of the same state: " + hashes);
        } else if (hashes.values().stream().distinct().count() > 1) {
            world.findings().add(Findings.Kind.SAFETY, "members have different hashes: " + hashes);
        } else {
            world.tally().add("hashes compared", hashes.size());
        }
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

    /** A compaction may still be on its way to some: it makes no revision. Then they are asked once more. */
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
