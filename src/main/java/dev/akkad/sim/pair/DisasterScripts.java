package dev.akkad.sim.pair;

import dev.akkad.machine.request.Outcome;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.sim.world.LocalReader;
import dev.akkad.sim.world.SimMember;
import dev.akkad.store.memory.Disk;
import java.util.List;
import java.util.Set;

/** A disk or the witness loses data, or an operator forces a member. No more may be lost than the manual says. */
final class DisasterScripts {
    private DisasterScripts() {}

    /** A member returns on disks from before and during its time alone, after its peer has taken over in turn. */
    static void returnAfterLaterTakeover(SimPair pair) {
        SimMember member = pair.recover();
        SimMember survivor = pair.peerOf(member);
        Disk paired = member.copyDisk();
        pair.leaveAlone(member);
        Disk alone = member.copyDisk();
        pair.recover();
        pair.leaveAlone(survivor);
        pair.judgeByClients();

        pair.split();
        member.restartFrom(paired);
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
        pair.cutFromWitness(member);
        member.restartFrom(alone);
        List<Outcome> read = pair.stage.send(member, LocalReader.READ);
        pair.ledger.expectOneHistoryAfter(SimPair.FAILOVER);
        pair.stage.expect(
                "no serializable read shows the old disk of a sole voter",
                read.stream().noneMatch(Outcome.Done.class::isInstance));
        pair.reconnectWitness(member);
        pair.ledger.expectOneHistoryAfter(SimPair.NEXT_LONE_CHECK);
        pair.stage.expect("the witness stops the old disk", !member.isUp());

        pair.cutFromWitness(member);
        pair.world.network().mend();
        member.restartFrom(alone);
        pair.await("the peer stops the old disk", SimPair.FAILOVER, () -> !member.isUp());
        pair.ledger.expectService(survivor, 1);
        member.restartFrom(paired);
        ClaimScripts.reunite(pair);
    }

    /** The witness cannot tell an old disk of the current pairing. Only a report of the peer does. */
    static void returnWithinPairing(SimPair pair) {
        SimMember leader = pair.recover();
        SimMember member = pair.peerOf(leader);
        pair.judgeByClients();
        pair.ledger.write(leader, 1);
        Disk old = member.copyDisk();
        Set<String> onOldDisk = pair.ledger.acknowledged();
        pair.ledger.write(leader, 1);
        pair.cutFromWitness(leader);
        pair.world.network().lose(PeerMessage.RaftBatch.class::isInstance);
        member.restartFrom(old);
        pair.pass(3);
        leader.crash();
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);

        member.restartFrom(old);
        expectLoss(pair, member, onOldDisk);
    }

    /** The member must serve with these writes, and without some later one. */
    private static void expectLoss(SimPair pair, SimMember member, Set<String> kept) {
        pair.ledger.write(member, SimPair.LONE_START);
        pair.stage.expect(
                "writes are lost, as the manual warns",
                !pair.ledger.missingAt(member).orElse(Set.of()).isEmpty());
        pair.ledger.keepOnly(kept);
        pair.ledger.expectService(member, 1);
    }

    /** The absent member waits until it is forced. The survivor has lost its disk, or is only out of sight. */
    static void forceTheAbsent(SimPair pair) {
        SimMember survivor = pair.recover();
        SimMember absent = pair.peerOf(survivor);
        pair.ledger.write(survivor, 1);
        Set<String> onBoth = pair.ledger.acknowledged();
        pair.leaveAlone(survivor);
        pair.judgeByClients();
        pair.split();
        if (pair.variant(2) == 1) {
            survivor.crash();
        }
        absent.start();
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
        pair.stage.expect("the absent member says that it waits", SimPair.says(absent, PairStatus.Waiting.class));
        absent.force();
        expectLoss(pair, absent, onBoth);
        pair.ledger.expectOneHistoryAfter(SimPair.NEXT_LONE_CHECK);
    }

    static void forceWhileWitnessIsDown(SimPair pair) {
        forceWhileWitnessIsDown(pair, pair.recover());
    }

    /** The forcing is refused until the operator insists. The fence follows when the witness is back. */
    static void forceWhileWitnessIsDown(SimPair pair, SimMember forced) {
        SimMember other = pair.peerOf(forced);
        pair.world.tally().count("forcings without the witness");
        pair.judgeByClients();
        pair.running().forEach(SimMember::crash);
        pair.cutFromWitness(forced);
        forced.force();
        boolean isRefused = pair.within(SimPair.FAILOVER, () -> !forced.isUp());
        if (isRefused) {
            pair.confirmForcing(forced);
            pair.ledger.expectService(forced, SimPair.FAILOVER + pair.initialCheck());
            pair.reconnectWitness(forced);
            pair.pass(SimPair.NEXT_LONE_CHECK);
        }
        pair.split();
        other.start();
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START + pair.initialCheck());
        pair.stage.expect("a forcing that cannot fence is refused", isRefused);
    }

    /** The member that was declared stopped returns before the fence. That makes two histories until they meet. */
    static void returnBeforeTheFence(SimPair pair) {
        SimMember forced = pair.recover();
        SimMember other = pair.peerOf(forced);
        pair.judgeByClients();
        other.crash();
        pair.cutFromWitness(forced);
        forced.force();
        pair.confirmForcing(forced);
        pair.ledger.write(forced, SimPair.FAILOVER);
        Set<String> ofForced = pair.ledger.acknowledged();
        pair.split();
        other.start();
        pair.ledger.write(other, SimPair.LONE_START);
        pair.ledger.keepOnly(ofForced);

        pair.world.network().mend();
        pair.ledger.expectOneHistoryAfter(SimPair.FAILOVER);
        other.start();
        pair.ledger.expectOneHistoryAfter(SimPair.FAILOVER);
        pair.ledger.expectService(forced, 1);
    }

    /**
     * The witness loses a claim but not its marker. The survivor repairs that once. The second time its peer is
     * faster, so there are two histories. Both members stop when they meet, and keep their writes.
     */
    static void loseTheClaim(SimPair pair) {
        SimMember survivor = pair.recover();
        SimMember rival = pair.peerOf(survivor);
        rival.crash();
        pair.pass(SimPair.FAILOVER); // without writes, so that neither takeover is later in the log than the other
        pair.ledger.write(survivor, 1);
        pair.judgeByClients();
        pair.split();
        pair.pass(2);
        Disk unaware = rival.copyDisk();
        pair.witness.objects.loseClaims();
        rival.start();
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);

        Set<String> ofSurvivor = pair.ledger.acknowledged();
        pair.cutFromWitness(survivor);
        pair.pass(1);
        pair.witness.objects.loseClaims();
        rival.restartFrom(unaware); // or it would remember that it has lost
        for (int start = 0; start < 2; start++) { // the second gives it the higher term
            rival.crash();
            rival.start();
            pair.ledger.write(rival, SimPair.LONE_START);
        }
        pair.ledger.outrunLog(rival);
        if (pair.variant(2) == 0) {
            meet(pair, survivor, rival, ofSurvivor);
        } else {
            pair.reconnectWitness(survivor);
            rival.crash();
            pair.ledger.expectOneHistoryAfter(SimPair.NEXT_LONE_CHECK); // it has found the rival's id in its claim
        }
    }

    private static void meet(SimPair pair, SimMember survivor, SimMember rival, Set<String> ofSurvivor) {
        pair.world.network().mend();
        pair.world.network().lose(PeerMessage.OfPair.class::isInstance); // so that Raft meets its rival first
        pair.pass(SimPair.FAILOVER);
        pair.world.network().mend();
        boolean haveStopped = pair.within(1, () -> pair.running().isEmpty());
        pair.ledger.expectOneHistoryAfter(0);
        pair.ledger.keepOnly(ofSurvivor);
        rival.crash();
        pair.reconnectWitness(survivor);
        survivor.force();
        pair.ledger.expectService(survivor, SimPair.FAILOVER);
        pair.stage.expect("both members stop when they meet", haveStopped);
    }

    /**
     * Three voters without a witness. The setting of an earlier forcing is still there when they all restart, or one of
     * them is forced while the other two have no leader yet.
     */
    static void leaveTheSetting(SimPair pair) {
        pair.hasWitnessFile = false;
        pair.heal();
        SimMember forced = pair.world.members().get(0);
        List<SimMember> others = pair.world.members().subList(1, 3);
        pair.judgeByClients();
        boolean isLeftBehind = pair.variant(2) == 0;
        if (isLeftBehind) {
            forced.force(); // before it has a journal, so it founds the cluster with the others
        }
        pair.ledger.write(forced, SimPair.LONE_START);
        forced.crash();
        pair.ledger.write(others, SimPair.LONE_START);
        others.forEach(SimMember::crash);
        if (!isLeftBehind) {
            pair.world.network().lose(PeerMessage.RaftBatch.class::isInstance);
            others.forEach(SimMember::start);
            pair.pass(1);
        }
        forced.force();
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
        pair.heal();
        pair.ledger.expectService(forced, SimPair.LONE_START);
    }
}
