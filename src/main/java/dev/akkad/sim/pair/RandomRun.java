package dev.akkad.sim.pair;

import dev.akkad.sim.judge.Judge;
import dev.akkad.sim.judge.Recovery;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Clients and random faults, from before the set-up on. Then the members must serve without the witness, become healthy
 * with it, and get over one last blow.
 */
final class RandomRun {

    static final String SETTINGS =
            "seconds=25 election-ticks=10 clients=2 think-millis=250 keys=8 leases=0|1 compact-millis=0|3000"
                    + " snapshot-entries=20|200 catch-up-entries=5 fast-failover=0|1 ghosts=0|1 disk-micros=200|3000"
                    + " opening-millis=0|300 drift-permille=0|50 loss-permille=0|0|30 reorder-permille=0|100"
                    + " duplicate-permille=0|30 replay-permille=0|0|10 crash=0|3 crash-all=0|0|2 pause=0|6"
                    + " one-way=0|0|6 clog=0|0|12 disk-stall=0|6 busy=0|0|4 hand-over=0|6 crash-before-journal=0|0|3"
                    + " crash-after-journal=0|0|3 crash-at-snapshot=0|0|6 kill-raft-member=0|6 kill-keyspace=0|0|4"
                    + " strike=0|12 disk-full=0|0|0|4 store-stuck=0|0|0|4 journal-fails=0|0|0|2 false-alarm=0|0|6"
                    + " compare-millis=0|0|3000 freeze-percent=0|0|50 link-mean-micros=1000|10000 throughput=1|5"
                    + " partition=0|8";

    private RandomRun() {}

    static void play(SimPair pair) {
        World world = pair.world;
        SplittableRandom random = world.options().stream("pair");
        pair.heal();
        if (random.nextInt(4) != 0) {
            pair.recover();
        }
        world.startClientsAndFaults();
        new PairFaults(pair).start();
        world.loop()
                .run(
                        world.loop().nowNanos()
                                + TimeUnit.SECONDS.toNanos(world.options().of(Setting.SECONDS)),
                        () -> !world.findings().isEmpty());
        if (world.findings().isEmpty()) {
            converge(pair);
        }
        new Judge(world).judge();
        if (world.findings().isEmpty() && pair.voters().size() == 2) {
            pair.heal();
            pair.witness
                    .lastSilentChangeNanos()
                    .ifPresent(at ->
                            world.loop().run(at + pair.time(SimPair.NEXT_CHECK).toNanos(), () -> false));
            pair.recover();
            strikeLast(pair, pair.voters().get(random.nextInt(2)), random);
        }
    }

    private static void converge(SimPair pair) {
        World world = pair.world;
        world.nemesis().stop();
        world.recruiter().stop();
        world.calm();
        pair.heal();
        pair.pass(SimPair.STOP_MAX); // stops and changes that are under way
        pair.await("no disk hangs", () -> world.members().stream().noneMatch(SimMember::isHeldUp));
        if (pair.voters().size() > 1) {
            pair.witness.setAll(SimWitness.Access.UNREACHABLE);
        }
        Recovery recovery = new Recovery(world);
        recovery.clearAlarms();
        recovery.converge();
    }

    private static void strikeLast(SimPair pair, SimMember member, SplittableRandom random) {
        pair.ledger.write(member, 1);
        SingleFailure[] failures = SingleFailure.values();
        switch (pair.variant(3)) {
            case 0 -> failures[random.nextInt(failures.length)].strike(pair, member);
            case 1 -> ServiceScripts.returnAlone(pair, member);
            default -> DisasterScripts.forceWhileWitnessIsDown(pair, member);
        }
    }
}
