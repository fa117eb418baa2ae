package dev.akkad.sim;

import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.member.client.Member;
import dev.akkad.sim.judge.Recovery;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.Loop;
import dev.akkad.sim.loop.SimClock;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster, with its faults and checks, for a program that is not ours. That program brings its own clients,
 * and has the keys to itself until {@link #recover}. Used on the thread that made it.
 */
public final class SimulatedCluster implements AutoCloseable {
    /** The running process of a member, as a client reaches it. */
    public record Endpoint(String name, Host host, Member member, SimClock clock) {}

    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** As with a real heap. The simulation's own clients get so little that they meet the limit. */
    private static final long ANSWER_BYTES_MAX = 256L << 20;

    private final World world;
    private boolean areFaultsHeldBack;
    private boolean isRecovering;

    public SimulatedCluster(Options options, Trace trace) {
        Chance.seedThisThread(options.seed());
        this.world = new World(options, trace);
    }

    public Loop loop() {
        return world.loop();
    }

    public Options options() {
        return world.options();
    }

    public Duration electionTimeout() {
        return world.electionTimeout();
    }

    /** Starts the members and their faults. */
    public void start() {
        world.start();
    }

    /** Starts the members. Nothing disturbs them before {@link #startFaults}. */
    public void startWithoutFaults() {
        areFaultsHeldBack = true;
        world.network().calm();
        world.startMembers();
    }

    public void startFaults() {
        areFaultsHeldBack = false;
        world.network().endCalm();
        world.startClientsAndFaults();
    }

    /** Runs until that time, until {@code stop} holds, or until a check of the cluster has failed. */
    public void run(long untilNanos, BooleanSupplier stop) {
        world.loop().run(untilNanos, () -> !world.findings().isEmpty() || stop.getAsBoolean());
    }

    /** Schedules work that no process's death or pause affects. */
    public void later(long nanos, Runnable work) {
        world.later(nanos, work);
    }

    /** One of the voters; null if that one is down. After the faults, a client has learnt which are up. */
    public @Nullable Endpoint anyEndpoint(RandomGenerator random) {
        List<SimMember> voters = voters().filter(member -> member.isUp() || world.isInFaultPhase())
                .toList();
        if (voters.isEmpty()) {
            return null;
        }
        SimMember member = voters.get(random.nextInt(voters.size()));
        if (!member.isUp()) {
            return null;
        }
        member.node().heap().limitResponses(ANSWER_BYTES_MAX);
        return new Endpoint(member.name(), member.host(), member.node(), member.clock());
    }

    private Stream<SimMember> voters() {
        return world.members().stream()
                .filter(member -> world.consensus().membership().isVoter(member.id()));
    }

    /** @param listener runs after any member has crashed */
    public void whenCrashed(Runnable listener) {
        world.whenCrashed(member -> listener.run());
    }

    /** The time of one message between a client and a member. */
    public long delayNanos() {
        return world.clientNetwork().delayNanos();
    }

    public boolean isInFaultPhase() {
        return !areFaultsHeldBack && world.isInFaultPhase();
    }

    /** Where no write is answered for long, the faults pause. */
    public void writeAnswered() {
        world.tally().count("writes answered");
    }

    /** Elections won so far. */
    public long leaders() {
        return world.tally().of("leaders");
    }

    /** The highest revision of any member. */
    public long lastRevision() {
        return world.revisions().last();
    }

    /** What one revision changed, in order; a deletion has version 0. */
    public List<KeyValue> changesAt(long revision) {
        return world.revisions().changesAt(revision);
    }

    public long madeAtNanos(long revision) {
        return world.revisions().madeAtNanos(revision);
    }

    /** Adds an event to the trace. */
    public void tell(String what, String who, Supplier<String> text) {
        world.tell(what, who, text);
    }

    public void show(String what, String who, Map<String, Object> fields) {
        world.show(what, who, fields);
    }

    /** See {@link World#showLeases}. */
    public void showLeases(Function<KeyValue, String> holder) {
        world.showLeases(holder);
    }

    /** Ends all faults. */
    public void heal() {
        world.nemesis().stop();
        world.recruiter().stop();
        world.calm();
        keepHealed();
    }

    /** A fault from before may still end a member or raise an alarm. Recovery has faults of its own. */
    private void keepHealed() {
        if (!isRecovering) {
            world.nemesis().healAndSuspendUntil(Long.MAX_VALUE);
            world.laterMillis(1000, this::keepHealed);
        }
    }

    /** Runs until every voter that can come back knows the one leader and has all that is committed. */
    public void awaitService(BooleanSupplier stop) {
        long limit = world.loop().nowNanos() + 2 * world.servesWithinNanos();
        while (world.findings().isEmpty()
                && !stop.getAsBoolean()
                && !serves()
                && world.loop().nowNanos() < limit) {
            run(world.loop().nowNanos() + SLICE_NANOS, stop);
        }
    }

    private boolean serves() {
        return voters().filter(member -> !world.isLost(member.id()))
                        .allMatch(member -> member.isHealthy()
                                && member.node().status().leaderId()
                                        == world.consensus().newestLeader()
                                && member.node().status().raft().applied()
                                        >= world.consensus().committed())
                && voters().anyMatch(SimMember::leads);
    }

    /** The cluster's own last checks, which write keys of their own: it must serve, and its members must agree. */
    public void recover() {
        isRecovering = true;
        new Recovery(world).run();
    }

    /** What the checks of the cluster have found. */
    public List<Findings.Finding> findings() {
        return world.findings().all();
    }

    @Override
    public void close() {
        world.close();
    }
}
