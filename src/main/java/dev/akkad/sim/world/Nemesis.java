package dev.akkad.sim.world;

import dev.akkad.machine.request.MemberChange;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.raft.Membership;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Setting;
import dev.akkad.store.memory.DiskFaults.File;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Injects faults at times drawn from the seed until it is stopped, and heals most of them after a while. */
public final class Nemesis {
    private static final double MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int STEPS_MAX = 60;
    private static final long CLEAR_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final int RESTART_MILLIS_MAX = 6000;
    private static final int SLOW_MICROS_MAX = 3000;
    private static final int JUMP_MILLIS_MAX = 5000;
    /** Some dozen writes. */
    private static final int FREE_BYTES_MAX = 4096;

    private final World world;
    private final Effects effects;
    private final SplittableRandom random;
    private final Striker striker;
    private final Map<Fault, Runnable> actions = new EnumMap<>(Fault.class);
    private final Set<SimMember> restarting = new HashSet<>();
    private boolean stopped;
    private long suspendedUntil;

    Nemesis(World world) {
        this.world = world;
        this.effects = new Effects(world);
        this.random = world.options().stream("nemesis");
        this.striker = new Striker(world, random);
        actions.put(Fault.CRASH, () -> crashSoon(world.randomMember(random)));
        actions.put(Fault.CRASH_LOOP, this::crashLoop);
        actions.put(Fault.CRASH_ALL, () -> world.members().forEach(member -> within(20, () -> crash(member))));
        actions.put(Fault.CRASH_BEFORE_JOURNAL, () -> crashAtWrite(File.JOURNAL, InjectedDiskFaults.Point.BEFORE));
        actions.put(Fault.CRASH_AFTER_JOURNAL, () -> crashAtWrite(File.JOURNAL, InjectedDiskFaults.Point.AFTER));
        actions.put(Fault.CRASH_BEFORE_STORE, () -> crashAtWrite(File.STORE, InjectedDiskFaults.Point.BEFORE));
        actions.put(Fault.CRASH_AFTER_STORE, () -> crashAtWrite(File.STORE, InjectedDiskFaults.Point.AFTER));
        actions.put(
                Fault.CRASH_AT_SNAPSHOT,
                () -> crashAtWrite(random.nextBoolean() ? File.SNAPSHOT : File.ADOPTION, anyPoint()));
        actions.put(Fault.PAUSE, this::pause);
        actions.put(Fault.SLOW, this::slow);
        actions.put(Fault.PARTITION, () -> partition(0));
        actions.put(Fault.BRIDGE, () -> partition(1));
        actions.put(Fault.ISOLATE_LEADER, () -> isolate(leader(), true, true));
        actions.put(Fault.ISOLATE_ONE, () -> isolate(world.randomMember(random), true, true));
        actions.put(Fault.ONE_WAY, this::oneWay);
        actions.put(Fault.FALSE_ALARM, this::raiseFalseAlarm);
        actions.put(Fault.RING, this::ring);
        actions.put(Fault.CLOG, this::clog);
        actions.put(Fault.SWIZZLE, this::swizzle);
        actions.put(Fault.BLACKHOLE, this::blackhole);
        actions.put(Fault.DISK_STALL, this::stall);
        actions.put(Fault.DISK_FULL, this::fill);
        actions.put(Fault.SMALL_VOLUME, this::shrinkVolume);
        actions.put(
                Fault.JOURNAL_FAILS,
                () -> world.randomMember(random).trouble().failNext(File.JOURNAL, random.nextBoolean()));
        actions.put(
                Fault.STORE_FAILS,
                () -> world.randomMember(random).trouble().failNext(File.STORE, random.nextBoolean()));
        actions.put(Fault.BIT_ROT, this::rot);
        actions.put(
                Fault.CLOCK_JUMP,
                () -> world.randomMember(random).clock().jump(random.nextInt(-JUMP_MILLIS_MAX, JUMP_MILLIS_MAX)));
        actions.put(Fault.KILL_RAFT_MEMBER, () -> kill(ActorKind.RAFT_MEMBER));
        actions.put(Fault.KILL_RAFT_JOURNAL, () -> kill(ActorKind.RAFT_JOURNAL));
        actions.put(Fault.KILL_KEYSPACE, () -> kill(ActorKind.KEYSPACE));
        actions.put(Fault.KILL_LEASE_MANAGER, () -> kill(ActorKind.LEASE_MANAGER));
        actions.put(Fault.KILL_WATCH_SESSIONS, () -> kill(ActorKind.WATCH_SESSIONS));
        actions.put(Fault.STRIKE, () -> striker.strikeAnyActor(leaderOrRandom(), false));
        actions.put(Fault.STRIKE_ERROR, () -> striker.strikeAnyActor(leaderOrRandom(), true));
        actions.put(Fault.KILL_STORE_WRITER, () -> Striker.strikeNext(leaderOrRandom(), "store-writer"));
        actions.put(Fault.KILL_SNAPSHOT_SENDER, () -> Striker.strikeNext(leader(), "snapshot-sender"));
        actions.put(Fault.KILL_SNAPSHOT_RECEIVER, () -> Striker.strikeNext(world.randomMember(random), "snapshots"));
        actions.put(Fault.WIPE, this::wipe);
        actions.put(Fault.BUSY, () -> keepBusy(leaderOrRandom()));
        actions.put(Fault.STORE_STUCK, this::stickStore);
        actions.put(Fault.EXPORT, () -> world.operator().backUp());
        actions.put(Fault.HAND_OVER, this::handOver);
        actions.put(Fault.DEFRAGMENT, this::defragment);
        actions.put(Fault.DISCONNECT, this::disconnect);
        actions.put(Fault.ADD_VOTER, () -> world.recruiter().add(MemberChange.Kind.ADD));
        actions.put(Fault.ADD_LEARNER, () -> world.recruiter().add(MemberChange.Kind.ADD_LEARNER));
        actions.put(Fault.PROMOTE, () -> world.recruiter().promote());
        actions.put(Fault.REMOVE, () -> world.recruiter().remove());
    }

    void start() {
        effects.beginLoss();
        for (Fault fault : Fault.values()) {
            if (world.options().perMinute(fault) > 0) {
                next(fault);
            }
        }
    }

    private void next(Fault fault) {
        double mean = MINUTE_NANOS / world.options().perMinute(fault);
        world.later((long) (-Math.log(1 - random.nextDouble()) * mean), () -> {
            if (!stopped) {
                if (world.loop().nowNanos() >= suspendedUntil) {
                    strike(fault);
                }
                next(fault);
            }
        });
    }

    /** Injects no new fault until then. */
    void suspendUntil(long nanos) {
        suspendedUntil = nanos;
    }

    /** Heals all faults now, and injects none until then. */
    public void healAndSuspendUntil(long nanos) {
        suspendedUntil = nanos;
        effects.heal();
        world.network().mend();
        world.members().forEach(SimMember::heal);
        world.members().forEach(SimMember::start);
        world.operator().clearAlarms();
    }

    public boolean isStopped() {
        return stopped;
    }

    /** Injects one fault now. */
    public void strike(Fault fault) {
        Runnable action = actions.get(fault);
        if (action == null) {
            throw new IllegalStateException("no action for fault " + fault);
        }
        world.tally().count("fault " + fault.key());
        world.tell("fault", fault.key(), () -> "");
        action.run();
    }

    /** Stops injecting. Healing the faults that remain is up to the caller. */
    public void stop() {
        stopped = true;
    }

    /** Starts the faults in a script, which has none otherwise. */
    public void resume() {
        stopped = false;
        start();
    }

    private SimMember leader() {
        return world.members().stream()
                .filter(SimMember::leads)
                .findFirst()
                .orElseGet(() -> world.randomMember(random));
    }

    private SimMember leaderOrRandom() {
        return random.nextBoolean() ? leader() : world.randomMember(random);
    }

    private InjectedDiskFaults.Point anyPoint() {
        return random.nextBoolean() ? InjectedDiskFaults.Point.BEFORE : InjectedDiskFaults.Point.AFTER;
    }

    private void within(int millis, Runnable action) {
        world.laterMillis(random.nextInt(millis + 1), () -> {
            if (!stopped) {
                action.run();
            }
        });
    }

    /** A duration between a tenth of an election time-out and ten of them. */
    private long spanNanos() {
        double factor = Math.pow(10, random.nextDouble() * 2 - 1);
        return (long) (world.electionTimeout().toNanos() * factor);
    }

    private void healAfter(long nanos, Runnable mend) {
        world.later(nanos, () -> {
            if (!stopped) {
                mend.run();
            }
        });
    }

    // Processes.

    private void crash(SimMember member) {
        if (member.isUp()) {
            member.crash();
            restartLater(member);
        }
    }

    /** Crashes the process after a few more of its steps, so that work is in flight. */
    private void crashSoon(SimMember member) {
        SimMember.Process process = member.process();
        if (process == null) {
            return;
        }
        countdown(member, process.host(), random.nextInt(STEPS_MAX));
    }

    private void countdown(SimMember member, Host host, int steps) {
        if (stopped || !host.isAlive()) {
            return;
        }
        if (steps == 0) {
            crash(member);
        } else {
            world.loop().submit(host, () -> countdown(member, host, steps - 1));
        }
    }

    /** Schedules one restart of a crashed process; further calls before that restart do nothing. */
    public void restartLater(SimMember member) {
        if (restarting.add(member)) {
            long millis = random.nextInt(4) == 0 ? random.nextInt(50) : random.nextInt(RESTART_MILLIS_MAX);
            world.laterMillis(millis, () -> {
                restarting.remove(member);
                if (!stopped) {
                    member.start();
                }
            });
        }
    }

    private void crashLoop() {
        SimMember member = world.randomMember(random);
        int times = 1 + random.nextInt(5);
        long at = 0;
        for (int i = 0; i < times; i++) {
            world.laterMillis(at, () -> {
                if (!stopped && member.isUp()) {
                    member.crash();
                }
            });
            at += 1 + random.nextInt(40);
            world.laterMillis(at, () -> {
                if (!stopped) {
                    member.start();
                }
            });
            at += 1 + random.nextInt(80);
        }
    }

    private void crashAtWrite(File file, InjectedDiskFaults.Point point) {
        SimMember member = leaderOrRandom();
        member.trouble().crashAt(file, point);
    }

    private void pause() {
        SimMember member = leaderOrRandom();
        SimMember.Process process = member.process();
        if (process == null || process.host().isPaused()) {
            return;
        }
        world.loop().pause(process.host());
        healAfter(effects.on(member, "%s is paused", spanNanos()), () -> resume(process.host()));
    }

    private void resume(Host host) {
        if (host.isAlive() && host.isPaused()) {
            world.loop().resume(host);
        }
    }

    private void slow() {
        SimMember member = world.randomMember(random);
        SimMember.Process process = member.process();
        if (process != null) {
            process.host().costNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(1, SLOW_MICROS_MAX)));
            healAfter(
                    effects.on(member, "%s runs slowly", spanNanos()),
                    () -> process.host().costNanos(0));
        }
    }

    private void keepBusy(SimMember member) {
        member.keepBusy(effects.on(member, "%s applies no entry", spanNanos()));
    }

    private void kill(ActorKind victim) {
        SimMember member = leaderOrRandom();
        SimMember.Process process = member.process();
        if (process != null) {
            world.tell("kill", member.name(), victim::name);
            world.disturbances().disturbed(member.id());
            world.loop().submit(process.host(), () -> process.kill(victim));
        }
    }

    /** Called when a process spawns its first actor of a kind. */
    void spawned(SimMember member, String actor) {
        if (!stopped) {
            striker.spawned(member, actor);
        }
    }

    private void handOver() {
        SimMember member = leader();
        SimMember.Process process = member.process();
        if (process != null) {
            world.disturbances().disturbed(member.id());
            effects.on(member, "%s is asked to transfer the leadership", 0);
            world.loop().submit(process.host(), () -> {
                var unused = process.node().handOver();
            });
        }
    }

    private void defragment() {
        SimMember.Process process = world.randomMember(random).process();
        if (process != null) {
            world.loop().submit(process.host(), () -> process.node().defragment(outcome -> {}));
        }
    }

    private void disconnect() {
        if (!world.watchers().isEmpty()) {
            world.watchers().get(random.nextInt(world.watchers().size())).reconnect();
        }
    }

    // Links.

    private interface LinkAction {
        void link(long from, long to);
    }

    private void cutWhile(long nanos, Set<Network.Link> links) {
        effects.cut(links, nanos);
        links.forEach(world.disturbances()::disturbed); // the cut may end before Disturbances polls
        links.forEach(link -> world.network().cut(link.from(), link.to()));
        healAfter(nanos, () -> links.forEach(link -> world.network().mend(link.from(), link.to())));
    }

    private List<Long> shuffled() {
        List<Long> ids = new ArrayList<>();
        world.members().forEach(member -> ids.add(random.nextInt(ids.size() + 1), member.id()));
        return ids;
    }

    /** @param bridges how many members reach both sides */
    private void partition(int bridges) {
        List<Long> ids = shuffled();
        if (ids.size() < 2 + bridges) {
            return;
        }
        int size = 1 + random.nextInt(ids.size() - bridges - 1);
        List<Long> left = ids.subList(0, size);
        List<Long> right = ids.subList(size, ids.size() - bridges);
        Set<Network.Link> links = new LinkedHashSet<>();
        left.forEach(one ->
                right.forEach(other -> bothWays(one, other, (from, to) -> links.add(new Network.Link(from, to)))));
        cutWhile(spanNanos(), links);
    }

    private static void bothWays(long one, long other, LinkAction each) {
        each.link(one, other);
        each.link(other, one);
    }

    private void isolate(SimMember member, boolean deaf, boolean mute) {
        cutWhile(spanNanos(), around(member.id(), deaf, mute));
    }

    private Set<Network.Link> around(long id, boolean deaf, boolean mute) {
        Set<Network.Link> links = new LinkedHashSet<>();
        for (SimMember other : world.members()) {
            if (other.id() != id && deaf) {
                links.add(new Network.Link(other.id(), id));
            }
            if (other.id() != id && mute) {
                links.add(new Network.Link(id, other.id()));
            }
        }
        return links;
    }

    private void oneWay() {
        boolean deaf = random.nextBoolean();
        isolate(leaderOrRandom(), deaf, !deaf);
    }

    private void raiseFalseAlarm() {
        long nanos = effects.lasting("a firewall rejects connections of the leader", spanNanos());
        for (Network.Link link : around(leader().id(), true, true)) {
            world.disturbances().disturbed(link);
            world.network().reject(link.from(), link.to());
            healAfter(random.nextBoolean() ? nanos : 0, () -> world.network().mend(link.from(), link.to()));
        }
    }

    private void ring() {
        List<Long> ids = shuffled();
        Set<Network.Link> links = new LinkedHashSet<>();
        for (int i = 0; i < ids.size(); i++) {
            for (int j = 0; j < ids.size(); j++) {
                int apart = Math.floorMod(i - j, ids.size());
                if (apart > 1 && apart < ids.size() - 1) {
                    links.add(new Network.Link(ids.get(i), ids.get(j)));
                }
            }
        }
        cutWhile(spanNanos(), links);
    }

    private void clog() {
        long from = world.randomMember(random).id();
        long to = world.randomMember(random).id();
        if (from != to) {
            world.network().clog(from, to);
            healAfter(
                    effects.clogged(from, to, spanNanos()),
                    () -> world.network().unclog(from, to));
        }
    }

    private void swizzle() {
        List<Long> ids = shuffled();
        long hub = ids.get(0);
        long at = 0;
        for (long other : ids.subList(1, ids.size())) {
            at += random.nextInt(200);
            world.laterMillis(at, () -> {
                if (!stopped) {
                    bothWays(hub, other, world.network()::clog);
                }
            });
        }
        long end = at + TimeUnit.NANOSECONDS.toMillis(spanNanos());
        effects.lasting("messages to and from " + world.nameOf(hub) + " are held back", end * 1_000_000);
        for (long other : shuffled()) {
            end += random.nextInt(200);
            world.laterMillis(end, () -> bothWays(hub, other, world.network()::unclog));
        }
    }

    /** Isolates a member until the others have committed enough to compact their logs past it. */
    private void blackhole() {
        SimMember member = world.randomMember(random);
        long enough =
                world.options().of(Setting.SNAPSHOT_ENTRIES) + world.options().of(Setting.CATCH_UP_ENTRIES);
        long wanted = world.consensus().committed() + enough;
        Set<Network.Link> links = around(member.id(), true, true);
        links.forEach(link -> world.network().cut(link.from(), link.to()));
        long nanos = effects.on(member, "%s is cut off until it needs a snapshot, or", TimeUnit.SECONDS.toNanos(20));
        endBlackhole(links, wanted, world.loop().nowNanos() + nanos);
    }

    private void endBlackhole(Set<Network.Link> links, long wanted, long latest) {
        healAfter(TimeUnit.MILLISECONDS.toNanos(100), () -> {
            if (world.consensus().committed() >= wanted || world.loop().nowNanos() > latest) {
                links.forEach(link -> world.network().mend(link.from(), link.to()));
            } else {
                endBlackhole(links, wanted, latest);
            }
        });
    }

    // Disks.

    private void stall() {
        SimMember member = leaderOrRandom();
        member.trouble().stall(world.loop().nowNanos() + effects.on(member, "the disk of %s stalls", spanNanos()));
    }

    private void fill() {
        SimMember member = world.randomMember(random);
        member.trouble().fill(true);
        freeAfter(
                effects.on(member, "the disk of %s is full", spanNanos() * 2),
                () -> member.trouble().fill(false));
    }

    private void shrinkVolume() {
        SimMember member = world.randomMember(random);
        if (member.trouble().usedBytes() > 0) { // else its store is not open, and the size unknown
            member.trouble().leaveFree(random.nextLong(FREE_BYTES_MAX));
            freeAfter(effects.on(member, "the disk of %s is tight", spanNanos() * 4), member.trouble()::removeLimit);
        }
    }

    private void freeAfter(long nanos, Runnable free) {
        healAfter(nanos, () -> {
            free.run();
            world.operator().clearAlarms();
            // An alarm may have been in flight, so clear them a second time.
            world.later(CLEAR_AGAIN_NANOS, () -> world.operator().clearAlarms());
        });
    }

    /**
     * Wipes at most one founding member's disk per run. All other founders must have stored that it started, because
     * before that it is indistinguishable from a new member. A majority must remain without it, whatever membership
     * change is in flight.
     */
    private void wipe() {
        Membership membership = world.consensus().membership();
        SimMember member = world.randomMember(random);
        boolean isSpare = membership.isVoter(member.id())
                && membership.voters().size() > membership.quorum()
                && membership.voters().stream().noneMatch(world::isLost)
                && (membership.voters().size() > 3 || world.options().perMinute(Fault.REMOVE) == 0);
        if (!isSpare || !member.isFounder() || !isKnown(member) || world.tally().of("disks wiped") > 0) {
            return;
        }
        world.tally().count("disks wiped");
        effects.on(member, "the disk of %s is wiped", 0);
        member.crash();
        member.disk().wipe();
        world.consensus().wiped(member.id());
        restartLater(member);
    }

    private boolean isKnown(SimMember member) {
        List<SimMember> others = world.members().stream()
                .filter(other -> other != member && other.isFounder() && !other.isGone())
                .toList();
        return !others.isEmpty() && others.stream().allMatch(other -> other.storedIndex() >= member.publishedIndex());
    }

    private void stickStore() {
        SimMember member = leaderOrRandom();
        member.trouble().stickStore(true);
        long nanos = effects.on(member, "the store of %s takes no writes", spanNanos() * 2);
        healAfter(nanos, () -> member.trouble().stickStore(false));
    }

    /** Corrupts a journal only if a majority plus one member stays intact. */
    private void rot() {
        Membership membership = world.consensus().membership();
        long good = membership.voters().stream().filter(id -> !world.isLost(id)).count();
        SimMember member = world.randomMember(random);
        if (good - 2 < membership.quorum() || member.isGone() || !member.disk().rot(random.nextLong())) {
            return;
        }
        world.tally().count("disks rotten");
        effects.on(member, "a bit flips in the journal of %s", 0);
        member.crash();
        restartLater(member);
    }
}
