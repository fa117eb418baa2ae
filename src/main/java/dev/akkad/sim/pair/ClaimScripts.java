package dev.akkad.sim.pair;

import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.sim.world.SimMember;

/** Both members want the same pairing, or a claim is interrupted. */
final class ClaimScripts {
    /** More than a takeover appends, so that writes which never commit lie where the winner's first ones do. */
    static final int DOOMED_WRITES = 8;

    private ClaimScripts() {}

    /** The follower wins, without knowing that its last entry was acknowledged. The leader claims later. */
    static void split(SimPair pair) {
        SimMember leader = pair.recover();
        pair.judgeByClients();
        pair.ledger.write(leader, 1);
        pair.split();
        pair.witness.hold(leader, SimWitness.Step.CREATION);
        pair.ledger.offer(leader, DOOMED_WRITES);
        pair.ledger.expectService(pair.peerOf(leader), SimPair.FAILOVER);
        pair.witness.release();
        pair.ledger.expectOneHistoryAfter(1);
        reunite(pair);
    }

    static void reunite(SimPair pair) {
        pair.heal();
        pair.ledger.expectOneHistoryAfter(3);
        pair.ledger.expectService(pair.recover(), 1);
    }

    /** The witness is emptied after one member has won, and just before the other's claim arrives. */
    static void emptyBetweenClaims(SimPair pair) {
        SimMember winner = pair.recover();
        pair.judgeByClients();
        pair.witness.hold(pair.peerOf(winner), SimWitness.Step.CREATION);
        pair.split();
        pair.ledger.write(winner, SimPair.FAILOVER);
        pair.await("the other member claims", pair.witness::isHolding);
        pair.witness.empty();
        pair.witness.release();
        pair.ledger.expectOneHistoryAfter(2);
        reunite(pair);
    }

    /** The link fails until this member has won. It does not know that yet, and the other cannot reach the witness. */
    static void winUnawares(SimPair pair, SimMember winner) {
        pair.cutFromWitness(pair.peerOf(winner));
        pair.witness.hold(winner, SimWitness.Step.CONFIRMATION);
        pair.split();
        pair.await("a claim is won", pair.witness::isHolding);
        pair.world.network().mend();
        pair.ledger.write(winner, SimPair.LONE_START);
        pair.pass(1);
    }

    /** The winner crashes while it writes its takeover, with its peer listening. Much later it fails for good. */
    static void crashInTakeover(SimPair pair) {
        SimMember winner = pair.recover();
        pair.judgeByClients();
        winUnawares(pair, winner);
        SimPair.hangDisk(winner);
        pair.witness.release();
        pair.pass(0.5);
        winner.crash();
        pair.heal();
        pair.ledger.write(winner, SimPair.LONE_START);
        pair.pass(20);
        pair.leaveAlone(pair.peerOf(winner));
        pair.ledger.expectOneHistoryAfter(0);
    }

    /** The link fails beside storage that lags from the start, or that has begun to ignore conditions. */
    static void splitOnBadStorage(SimPair pair) {
        pair.judgeByClients();
        if (pair.variant(2) == 0) {
            pair.witness.objects.lagBy(pair.time(6));
            pair.heal();
        } else {
            pair.recover();
            pair.witness.objects.ignoreConditions();
        }
        pair.pass(SimPair.NEXT_CHECK);
        boolean warns = pair.running().stream().allMatch(member -> SimPair.says(member, PairStatus.NoFailover.class));
        pair.split();
        pair.ledger.expectOneHistoryAfter(4);
        pair.stage.expect("both members have said that there is no failover", warns);
    }
}
