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

    private RandomRun() {}

    static void play(SimPair pair) {
        World world = pair.world;
        SplittableRandom random = world.options().stream("pair");
        pair.heal();
        if (random.nextInt(4) != 0) {
            pair.recover();
        }
        world.nemesis().allow();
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
