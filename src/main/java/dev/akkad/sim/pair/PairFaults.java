package dev.akkad.sim.pair;

import dev.akkad.raft.Entry;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** The random faults that only a pair has. They come beside those of the {@code Nemesis}, and end with them. */
final class PairFaults {
    /** In election time-outs. */
    private static final double SPELL_MAX = 15;

    private static final List<Fault> AMBUSHES = List.of(
            Fault.CRASH,
            Fault.CRASH_BEFORE_JOURNAL,
            Fault.CRASH_AFTER_JOURNAL,
            Fault.KILL_RAFT_MEMBER,
            Fault.PAUSE,
            Fault.PARTITION,
            Fault.ONE_WAY,
            Fault.DISK_STALL);

    private final SimPair pair;
    private final World world;
    private final SplittableRandom random;

    PairFaults(SimPair pair) {
        this.pair = pair;
        this.world = pair.world;
        this.random = world.options().stream("pair faults");
    }

    void start() {
        sometimes("outage", 8, this::beginOutage);
        if (random.nextBoolean()) {
            pair.witness.whenClaiming(this::ambush);
        }
        if (random.nextBoolean()) {
            world.consensus().whenCommitted(entry -> {
                if (entry.kind() == Entry.Kind.CONFIG) {
                    ambush();
                }
            });
        }
        sometimes("witness-trouble", 8, this::troubleWitness);
        sometimes(
                "planned-stop",
                30,
                member -> pair.stop(member, () -> world.nemesis().restartLater(member)));
        sometimes(
                "kill-pair",
                10,
                member -> Objects.requireNonNull(member.process())
                        .strikes()
                        .after(1 + random.nextInt(10), "pair", random.nextBoolean(), false));
        // A sole voter that has neither a marker nor a peer waits for a person.
        if (world.options().perMinute(Fault.REMOVE) == 0) {
            sometimes("witness-emptied", 40, member -> pair.witness.empty());
        }
    }

    /** Each fault is off in a third of the runs, because frequent faults mask the rare ones. */
    private void sometimes(String name, double meanPause, Consumer<SimMember> fault) {
        if (random.nextInt(3) != 0) {
            repeat(name, meanPause, fault);
        }
    }

    private void repeat(String name, double meanPause, Consumer<SimMember> fault) {
        later(random.nextDouble(2 * meanPause), () -> {
            List<SimMember> running = pair.running();
            if (!running.isEmpty()) {
                world.tally().count("fault " + name);
                world.tell("fault", name, () -> "");
                fault.accept(running.get(random.nextInt(running.size())));
            }
            repeat(name, meanPause, fault);
        });
    }

    /** Cuts a link for about as long as a claim takes. It spares a member that catches up, which can then rejoin. */
    private void beginOutage(SimMember member) {
        if (world.consensus().membership().voters().size() == 2) {
            pair.stage.isolate(member);
            later(random.nextDouble(2, SimPair.FAILOVER), world.network()::mend);
        }
    }

    /** Random times would rarely meet the moments after a claim or a change. */
    private void ambush() {
        if (random.nextInt(3) == 0) {
            Fault fault = AMBUSHES.get(random.nextInt(AMBUSHES.size()));
            later(
                    random.nextBoolean() ? 0 : random.nextDouble(),
                    () -> world.nemesis().strike(fault));
        }
    }

    private void troubleWitness(SimMember member) {
        SimWitness.Access[] all = SimWitness.Access.values();
        pair.witness.set(member, all[random.nextInt(1, all.length)]);
        later(random.nextDouble(SPELL_MAX), () -> pair.reconnectWitness(member));
    }

    private void later(double timeouts, Runnable work) {
        world.later(pair.time(timeouts).toNanos(), () -> {
            if (!world.nemesis().isStopped()) {
                work.run();
            }
        });
    }
}
