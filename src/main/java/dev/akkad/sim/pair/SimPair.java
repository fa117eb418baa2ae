package dev.akkad.sim.pair;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.membership.recovery.RecoverySettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.raft.Membership;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The steps that the scripts of a pair are written in. Times are in election time-outs. */
final class SimPair {
    /** The promise for one failure of a healthy pair. */
    static final int FAILOVER = 5;
    /** Enough for a member that has started alone to take over. */
    static final int LONE_START = 14;
    /** Enough for each member to check the witness again. */
    static final int NEXT_CHECK = 32;
    /** The same for a sole voter. */
    static final int NEXT_LONE_CHECK = 7;
    /** Enough for a promotion after many relapses, a periodic check, a set-up and the wait for the clients. */
    private static final int RECOVERY = 300;

    private static final Pattern CONFIRMATION = Pattern.compile("--confirm-recovery=(\\S+)");

    /** How long a member that stops waits for the takeover. */
    static final int STOP_MAX = 5;
    /** How long it then waits for the hand-over and for its disk. */
    private static final double LAST_STEPS_MAX = 0.5;
    /** With two election time-outs, this is the request time-out. */
    private static final Duration INITIAL_CHECK = Duration.ofSeconds(5);

    final Stage stage;
    final World world;
    final SimWitness witness;
    final Ledger ledger;
    /** {@code --witness-file}, for the next starts. */
    boolean hasWitnessFile = true;

    /** {@code --confirm-recovery}, for the next starts. */
    String confirmation = "";

    /** Whether a backup runs, whose heartbeat a recovery can see. */
    boolean hasBackup;

    SimPair(Stage stage) {
        this.stage = stage;
        this.world = stage.world;
        this.witness = new SimWitness(world);
        this.ledger = new Ledger(this);
        world.consensus().acceptTakeovers(witness.objects::hasWon);
        world.whenBooting((member, process) -> {
            process.hosted()
                    .witness(hasWitnessFile ? Optional.of(witness.connect(member, process.host())) : Optional.empty());
            process.hosted()
                    .recovery(
                            new RecoverySettings(confirmation, Lineage.REVISION_GAP, false),
                            new SimLookout(this, member, process.host()));
        });
    }

    /** Consecutive seeds take the cases in turn. */
    int variant(int cases) {
        return Math.floorMod(world.options().seed() - 1, cases);
    }

    Duration time(double timeouts) {
        return Duration.ofNanos((long) (timeouts * world.electionTimeout().toNanos()));
    }

    /** For how long the initial corruption check of a member that starts alone waits for its peer. */
    double initialCheck() {
        return world.options().of(Setting.COMPARE_MILLIS) == 0
                ? 0
                : 2 + (double) INITIAL_CHECK.toNanos() / time(1).toNanos();
    }

    void pass(double timeouts) {
        stage.pass(time(timeouts));
    }

    /** Runs until the condition holds or the time is over, and tells which. */
    boolean within(double timeouts, BooleanSupplier condition) {
        world.loop().run(world.loop().nowNanos() + time(timeouts).toNanos(), condition);
        return condition.getAsBoolean();
    }

    void await(String what, BooleanSupplier condition) {
        await(what, RECOVERY, condition);
    }

    void await(String what, double timeouts, BooleanSupplier condition) {
        if (!within(timeouts, condition)) {
            stage.timeOut(what, time(timeouts), states());
        }
    }

    private String states() {
        return world.states()
                + running().stream()
                        .map(member -> "\n" + member.name() + " says: "
                                + member.node().pair().map(PairStatus::summary).orElse("nothing"))
                        .collect(Collectors.joining());
    }

    List<SimMember> running() {
        return world.members().stream().filter(SimMember::isUp).toList();
    }

    /** With the absent member. */
    List<SimMember> voters() {
        Membership membership = world.consensus().membership();
        return world.members().stream()
                .filter(member -> !member.isGone())
                .filter(member -> membership.isVoter(member.id()) || membership.isAbsent(member.id()))
                .toList();
    }

    SimMember peerOf(SimMember member) {
        return voters().stream().filter(other -> other != member).findFirst().orElseThrow();
    }

    static boolean says(SimMember member, Class<? extends PairStatus> status) {
        return member.isUp() && member.node().pair().filter(status::isInstance).isPresent();
    }

    /** Ends all faults, and starts the members that are down. */
    void heal() {
        witness.setAll(SimWitness.Access.WORKING);
        world.network().mend();
        world.members().forEach(SimMember::heal);
        world.members().forEach(SimMember::start);
    }

    /** Heals, and returns the leader once both members say that either may fail. */
    SimMember recover() {
        heal();
        pass(1); // a status may date from before a pause
        awaitHealthy();
        return stage.leader();
    }

    void awaitHealthy() {
        List<SimMember> members = world.members();
        await(
                "the pair is healthy",
                () -> members.stream()
                                        .filter(member -> says(member, PairStatus.Healthy.class))
                                        .count()
                                == 2
                        && members.stream().anyMatch(SimMember::leads));
    }

    /** Cuts all links between members. */
    void split() {
        world.members().forEach(stage::isolate);
    }

    void cutFromWitness(SimMember member) {
        witness.set(member, SimWitness.Access.UNREACHABLE);
    }

    void reconnectWitness(SimMember member) {
        witness.set(member, SimWitness.Access.WORKING);
    }

    /** Only a crash ends it. */
    static void hangDisk(SimMember member) {
        member.trouble().stall(Long.MAX_VALUE / 2);
    }

    /** Crashes the peer, and waits until the survivor has a write of its own. */
    void leaveAlone(SimMember survivor) {
        peerOf(survivor).crash();
        ledger.write(survivor, FAILOVER);
    }

    /** Begins a planned stop with the server's steps. */
    void stop(SimMember member, Runnable stopped) {
        Host host = member.host();
        world.tell("note", member.name(), () -> "is asked to stop");
        Runnable exit = () -> {
            if (host.isAlive()) {
                member.crash();
                stopped.run();
            }
        };
        world.later(time(STOP_MAX).toNanos(), exit);
        stage.on(member, () -> {
            var unused = member.node()
                    .leavePair()
                    .thenRun(() -> world.later(time(LAST_STEPS_MAX).toNanos(), exit))
                    .thenCompose(left -> member.node().handOver())
                    .thenCompose(handedOver -> member.node().writeBarrierBeforeStop())
                    .thenRun(() -> world.later(0, exit));
        });
    }

    /** From now on only what clients see counts, and a member may refuse to go on. */
    void judgeByClients() {
        world.stopObservingDisks();
        world.members().forEach(member -> member.mayEnd(ExitReason.REFUSED));
    }

    /** The member, which is being forced or restored, must exit. Returns the confirmation that it prints. */
    String awaitRefusal(SimMember member) {
        stage.expect(member.name() + " refuses to replace its cluster", within(LONE_START, () -> !member.isUp()));
        return CONFIRMATION
                .matcher(member.lastExit())
                .results()
                .findFirst()
                .map(found -> found.group(1))
                .orElse("");
    }

    void confirmForcing(SimMember member) {
        confirmation = awaitRefusal(member);
        member.force();
        confirmation = "";
    }
}
