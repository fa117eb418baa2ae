package dev.akkad.sim.pair;

import dev.akkad.member.health.meter.Elections;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.world.InjectedDiskFaults;
import dev.akkad.sim.world.SimMember;
import dev.akkad.store.memory.DiskFaults;

/** Failures after which a pair must go on by itself. */
final class ServiceScripts {
    /** More journal writes than one member makes between a claim and the confirmed promotion. */
    private static final int WRITES_MAX = 24;
    /** The cases of {@link #crashAtAWrite}. */
    static final int CRASH_POINTS = 16 * WRITES_MAX;

    private ServiceScripts() {}

    static void failInEveryWay(SimPair pair) {
        for (SingleFailure failure : SingleFailure.values()) {
            SimMember leader = pair.recover();
            failure.strike(pair, pair.variant(2) == 0 ? leader : pair.peerOf(leader));
        }
        pair.recover();
    }

    /** The winner dies as soon as its peer is a voter again, which has caught up by a snapshot. */
    static void takeTurns(SimPair pair) {
        SimMember first = pair.recover();
        SimMember second = pair.peerOf(first);
        pair.judgeByClients();
        pair.leaveAlone(first);
        pair.ledger.outrunLog(first);
        second.start();
        pair.await("the peer learns of the takeover", () -> second.node().isRejoining());
        pair.await("the peer is promoted", () -> !second.node().isRejoining());
        pair.leaveAlone(second);
        pair.ledger.expectService(second, 1);
    }

    /** A rolling restart that does not wait for the promotion, and then a stop of both at once. */
    static void stopInTurn(SimPair pair) {
        SimMember leader = pair.recover();
        SimMember first = pair.variant(2) == 0 ? leader : pair.peerOf(leader);
        SimMember second = pair.peerOf(first);
        SingleFailure.stopUnderWrites(pair, first, second);
        first.start();
        pair.pass(3);
        SingleFailure.stopUnderWrites(pair, second, first);
        Elections elections = first.node().meters().raft().elections;
        pair.await(
                "a planned takeover counts as no election",
                1,
                () -> elections.recent(first.clock().monotonicMillis()).isEmpty());

        pair.recover();
        pair.running().forEach(member -> pair.stop(member, () -> {}));
        pair.await("both stop", 1, () -> pair.running().isEmpty());
        second.start();
        pair.ledger.expectService(second, SimPair.LONE_START);
    }

    /** Either the log has been trimmed past the pairing, or only the log knows of it. */
    static void losePower(SimPair pair) {
        boolean trims = pair.variant(2) == 0;
        pair.judgeByClients();
        pair.heal();
        pair.witness.setAll(SimWitness.Access.UNREACHABLE);
        pair.pass(5);
        pair.witness.setAll(SimWitness.Access.WORKING);
        pair.running().forEach(member -> member.trouble().stickStore(!trims));
        SimMember member = pair.running().get(0);
        pair.awaitHealthy();
        if (trims) {
            pair.ledger.outrunLog(member);
        }
        returnAlone(pair, member);
    }

    /** Both lose power before the promotion. The peer's word must then stand in for the witness. */
    static void restartWithoutWitness(SimPair pair) {
        SimMember survivor = pair.recover();
        pair.leaveAlone(survivor);
        pair.heal();
        pair.pass(3);
        pair.running().forEach(SimMember::crash);
        pair.witness.setAll(SimWitness.Access.UNREACHABLE);
        pair.peerOf(survivor).nextOpeningTakes(pair.time(1)); // so that its Raft starts without the store's index
        pair.voters().forEach(SimMember::start);
        pair.voters().forEach(member -> pair.ledger.expectService(member, SimPair.FAILOVER));
    }

    /** Both lose power, and this one returns. */
    static void returnAlone(SimPair pair, SimMember member) {
        pair.running().forEach(SimMember::crash);
        member.heal();
        member.start();
        pair.ledger.expectService(member, SimPair.LONE_START + pair.initialCheck());
    }

    /** The link fails while the member that would claim first could not serve. */
    static void splitBesideTheSick(SimPair pair) {
        SimMember sick = pair.recover();
        SimMember sound = pair.peerOf(sick);
        switch (pair.variant(3)) {
            case 0 -> SimPair.hangDisk(sick);
            case 1 -> {
                sick.keepBusy(pair.time(100).toNanos());
                pair.ledger.write(sound, 1);
                pair.pass(4);
            }
            default -> {
                pair.running().forEach(SimMember::crash);
                sick.nextOpeningTakes(pair.time(100));
                sick.start();
                pair.pass(2 * SimPair.LONE_START);
                sound.start();
            }
        }
        pair.split();
        pair.ledger.expectService(sound, SimPair.LONE_START);
    }

    /**
     * One member crashes at one journal write between the claim and the confirmed promotion. Consecutive seeds take the
     * winner, the victim, the side of the write, a snapshot or none, and the write in turn.
     */
    static void crashAtAWrite(SimPair pair) {
        int variant = pair.variant(CRASH_POINTS);
        SimMember leader = pair.recover();
        SimMember winner = (variant & 1) == 0 ? leader : pair.peerOf(leader);
        SimMember loser = pair.peerOf(winner);
        SimMember victim = (variant & 2) == 0 ? winner : loser;
        pair.ledger.write(leader, 1);
        loser.crash();
        pair.ledger.offer(winner, 1);

        victim.trouble()
                .crashAt(
                        DiskFaults.File.JOURNAL,
                        (variant & 4) == 0 ? InjectedDiskFaults.Point.BEFORE : InjectedDiskFaults.Point.AFTER,
                        variant / 16);
        pair.world.whenCrashed(member -> pair.world.later(pair.time(1).toNanos(), member::start));
        pair.await("the survivor takes over", () -> SimPair.says(winner, PairStatus.OneCopy.class));
        pair.ledger.write(winner, SimPair.LONE_START);
        for (int batch = 0; batch < ((variant & 8) == 0 ? 0 : 2); batch++) {
            pair.ledger.offer(winner, pair.world.options().count(Setting.SNAPSHOT_ENTRIES));
            pair.pass(2);
        }
        loser.start();
        pair.awaitHealthy();
        if (variant / 16 == WRITES_MAX - 1 && pair.world.tally().of("crashes") > 1) {
            pair.stage.fail(Findings.Kind.NOT_COVERED, "a failover has more journal writes than the seeds try");
        }
        victim.heal();
        pair.world.loop().pause(winner.host());
        pair.ledger.expectService(loser, SimPair.FAILOVER);
    }
}
