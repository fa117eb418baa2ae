package dev.akkad.sim.pair;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.raft.Message;
import dev.akkad.sim.world.InjectedDiskFaults;
import dev.akkad.sim.world.SimMember;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskFaults;
import java.util.List;
import java.util.Objects;

/** Changes of the voters and of the witness, and failures in the middle of them. */
final class ChangeScripts {
    private ChangeScripts() {}

    /** Leaves the leader alone, and returns it once its peer has caught up again. */
    private static SimMember nearPromotion(SimPair pair) {
        SimMember survivor = pair.recover();
        pair.judgeByClients();
        pair.leaveAlone(survivor);
        pair.heal();
        pair.pass(5);
        return survivor;
    }

    private static long lastIndex(SimMember member) {
        return Objects.requireNonNull(member.process()).hosted().tail().lastIndex();
    }

    /** The survivor crashes before the promotion or its commit is durable, and returns without a link. */
    static void crashInPromotion(SimPair pair) {
        SimMember survivor = nearPromotion(pair);
        SimMember other = pair.peerOf(survivor);
        pair.cutFromWitness(other);
        survivor.trouble().crashAt(DiskFaults.File.JOURNAL, InjectedDiskFaults.Point.BEFORE, pair.variant(2));
        pair.await("the survivor crashes", () -> !survivor.isUp());
        pair.pass(0.1);
        pair.split();
        survivor.start();
        pair.await("the survivor leads", survivor::leads);
        pair.ledger.offer(survivor, ClaimScripts.DOOMED_WRITES);
        pair.cutFromWitness(survivor);
        pair.reconnectWitness(other);
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
        ClaimScripts.reunite(pair);
    }

    /** The peer learns that its promotion is committed, but gets no later entry, and no report that would warn it. */
    static void writeBehindPromotion(SimPair pair) {
        SimMember survivor = nearPromotion(pair);
        long promotion = lastIndex(survivor) + 1;
        pair.await("the promotion is appended", () -> lastIndex(survivor) == promotion);
        pair.world
                .network()
                .lose(message -> message instanceof PeerMessage.OfPair || hasEntryAfter(message, promotion));
        pair.ledger.offer(survivor, 1);
        pair.pass(0.8);
        pair.leaveAlone(pair.peerOf(survivor));
        pair.ledger.expectOneHistoryAfter(0);
    }

    private static boolean hasEntryAfter(PeerMessage message, long index) {
        return message instanceof PeerMessage.RaftBatch batch
                && batch.messages().stream()
                        .anyMatch(each -> each instanceof Message.AppendRequest append
                                && append.prevIndex() + append.entries().size() > index);
    }

    /** The follower never learns that a third voter's promotion is committed. It may have won a claim before. */
    static void splitWhileGrowing(SimPair pair) {
        SimMember leader = pair.recover();
        SimMember follower = pair.peerOf(leader);
        SimMember third = addLearner(pair, leader);
        if (pair.variant(2) == 1) {
            ClaimScripts.winUnawares(pair, follower);
            pair.stage.moveLeader(leader);
            pair.pass(1);
        }
        change(pair, leader, MemberChange.Kind.PROMOTE, third);
        hideCommit(pair, leader, follower, 3);
        pair.judgeByClients();
        pair.stage.isolate(follower);
        pair.ledger.write(leader, 1);
        pair.witness.release();
        pair.ledger.expectOneHistoryAfter(SimPair.FAILOVER);
        pair.heal();
        pair.ledger.expectOneHistoryAfter(3);
        pair.ledger.expectService(follower, SimPair.LONE_START);
    }

    /** Only the leader knows that the third voter's removal is committed, and the other two elect that voter. */
    static void splitWhileShrinking(SimPair pair) {
        SimMember leader = pair.recover();
        SimMember follower = pair.peerOf(leader);
        SimMember third = addVoter(pair, leader);
        pair.world.network().cut(leader.id(), follower.id());
        change(pair, leader, MemberChange.Kind.REMOVE, third);
        hideCommit(pair, leader, third, 2);
        pair.judgeByClients();
        pair.stage.isolate(leader);
        pair.await("the removed member leads", third::leads);
        pair.ledger.offer(third, ClaimScripts.DOOMED_WRITES);
        pair.pass(0.5);
        third.crash();
        pair.ledger.expectOneHistoryAfter(SimPair.FAILOVER);
        pair.world.network().mend();
        pair.ledger.expectOneHistoryAfter(3);
        ClaimScripts.reunite(pair);
    }

    /** Lets the follower acknowledge the change to so many voters, and then hear no more from the leader. */
    private static void hideCommit(SimPair pair, SimMember leader, SimMember follower, int voters) {
        pair.await(
                "the change arrives",
                () -> pair.world
                                .consensus()
                                .journaledMembership(follower.id())
                                .voters()
                                .size()
                        == voters);
        pair.world.network().cut(leader.id(), follower.id());
        pair.await("the change is committed", () -> pair.voters().size() == voters);
    }

    /** A third voter comes and goes, which gives the pair a new witness id. Then a disk from before that returns. */
    static void growAndShrink(SimPair pair) {
        SimMember leader = pair.recover();
        SimMember follower = pair.peerOf(leader);
        Disk old = follower.copyDisk();
        SimMember third = addVoter(pair, leader);
        pair.await("the witness is suspended", () -> SimPair.says(leader, PairStatus.Suspended.class));
        pair.stage.response(change(pair, leader, MemberChange.Kind.REMOVE, third));
        pair.recover();
        pair.leaveAlone(leader);
        pair.judgeByClients();
        pair.split();
        follower.restartFrom(old);
        pair.ledger.expectOneHistoryAfter(SimPair.LONE_START);
    }

    static void replaceTheAbsent(SimPair pair) {
        SimMember survivor = pair.recover();
        SimMember absent = pair.peerOf(survivor);
        pair.leaveAlone(survivor);
        SimMember successor = addLearner(pair, survivor);
        List<Outcome> early = change(pair, survivor, MemberChange.Kind.PROMOTE, successor);
        pair.await(
                "a promotion beside the absent member is refused",
                () -> early.contains(new Outcome.Refused(EtcdError.PAIR_MEMBER_ABSENT)));
        pair.stage.response(change(pair, survivor, MemberChange.Kind.REMOVE, absent));
        pair.pass(1);
        pair.stage.response(change(pair, survivor, MemberChange.Kind.PROMOTE, successor));
        pair.recover();
        pair.await("the replaced member exits", absent::isGone);
        pair.leaveAlone(successor);
        pair.ledger.expectService(successor, 1);
    }

    /** Rolling restarts take {@code --witness-file} away, and bring it back. */
    static void dropTheFlag(SimPair pair) {
        pair.recover();
        pair.hasWitnessFile = false;
        restartInTurn(pair);
        pair.await(
                "the witness is dropped",
                () -> !pair.world.consensus().membership().witness().exists());
        pair.hasWitnessFile = true;
        restartInTurn(pair);
        SingleFailure.CRASH.strike(pair, pair.recover());
    }

    private static void restartInTurn(SimPair pair) {
        for (SimMember member : pair.voters()) {
            pair.stop(member, () -> {});
            pair.await("a member stops", () -> !member.isUp());
            member.start();
            pair.ledger.expectService(member, SimPair.LONE_START);
            pair.await("the member is a voter again", () -> !member.node().isRejoining());
        }
    }

    private static SimMember addLearner(SimPair pair, SimMember leader) {
        pair.stage.response(pair.stage.send(
                leader,
                (node, reply) ->
                        node.changeMembers(MemberChange.Kind.ADD_LEARNER, 0, List.of("http://m3:2380"), reply)));
        pair.pass(1);
        SimMember added = pair.world.members().get(2);
        pair.await(
                "the learner is ready",
                () -> added.isUp() && added.node().whenReady().isDone());
        pair.pass(1);
        return added;
    }

    private static SimMember addVoter(SimPair pair, SimMember leader) {
        SimMember added = addLearner(pair, leader);
        pair.stage.response(change(pair, leader, MemberChange.Kind.PROMOTE, added));
        pair.pass(1);
        return added;
    }

    private static List<Outcome> change(SimPair pair, SimMember leader, MemberChange.Kind kind, SimMember member) {
        return pair.stage.send(leader, (node, reply) -> node.changeMembers(kind, member.id(), List.of(), reply));
    }
}
