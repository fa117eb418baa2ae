package dev.akkad.member.keyspace.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.keyspace.read.Reader;
import dev.akkad.member.keyspace.read.ReaderQueue;
import dev.akkad.member.keyspace.read.Readers;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import dev.akkad.member.peer.codec.PeerMessage.HashQuestion;
import dev.akkad.member.peer.codec.PeerMessage.HashState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One periodic comparison, step by step on one thread. */
final class CorruptionChecksTest {
    private static final long SELF = 7;
    private static final long PEER = 8;
    private static final long THIRD = 9;

    private final List<PeerMessage> sent = new ArrayList<>();
    private final MemberContext member = MemberContexts.of(SELF, sent);
    private final MemberNode node = new MemberNode(member);
    private final ReaderQueue lane = new ReaderQueue();
    private final BehaviorTestKit<Reader.Command> reader = BehaviorTestKit.create(lane.reader(member.forReaders()));
    private final BehaviorTestKit<CheckCommand> checks = BehaviorTestKit.create(CorruptionChecks.create(
            member.forChecks(),
            TestInbox.<GuardianCommand>create().getRef(),
            new Readers(List.of(lane), List.of(lane), lane, lane, member.inFlight().pending),
            node::linearize,
            node::raiseCorrupt));

    @Test
    void aPeerThatIsAheadOfAQuorumIsBlamed() {
        compareWith(machineAfter(6));
        assertThat(verdict())
                .containsExactly(new Request.Alarm(Request.Alarm.Action.ACTIVATE, PEER, Request.AlarmType.CORRUPT));
    }

    @Test
    void nobodyIsBlamedForBeingAheadOfAMachineThatWasReopened() {
        compareWith(machineAfter(5));
        member.machineState().machineOpened(machineAfter(2));
        assertThat(verdict()).isEmpty();

        compareWith(machineAfter(6));
        assertThat(verdict()).as("the next comparison").hasSize(1);
    }

    @Test
    void aPeerThatLaggedIsAskedAgainWhenItsHashDecidesWhoIsCorrupt() {
        compareWithACorruptPeerAnd(machineOfThree(4, "right"), machineOfThree(5, "right"));
        assertThat(verdict())
                .containsExactly(new Request.Alarm(Request.Alarm.Action.ACTIVATE, PEER, Request.AlarmType.CORRUPT));
    }

    @Test
    void aPeerThatStillLagsLeavesTheAlarmToTheWholeCluster() {
        compareWithACorruptPeerAnd(machineOfThree(4, "right"), machineOfThree(4, "right"));
        assertThat(verdict())
                .containsExactly(new Request.Alarm(
                        Request.Alarm.Action.ACTIVATE, HashVerdict.WHOLE_CLUSTER, Request.AlarmType.CORRUPT));
    }

    @Test
    void aRequestDuringAComparisonGetsItsResult() {
        List<String> agreed = new ArrayList<>();
        compareWith(machineAfter(5));
        checks.run(new CheckCommand.CompareNow(() -> agreed.add("repair")));
        checks.run(new CheckCommand.CompareNow(() -> agreed.add("admission")));

        assertThat(verdict()).isEmpty();
        assertThat(agreed).containsExactly("repair", "admission");
    }

    @Test
    void aPeerThatDiffersAfterTwoBumpsIsFound() {
        begin(promotedTwice("own"));
        respond(PEER, promotedTwice("other"));
        passReadBarrier();

        assertThat(verdict()).hasSize(1);
    }

    private static Machine promotedTwice(String value) {
        Machine machine = machine(1, value, List.of(SELF, PEER));
        for (long id = 0; id < 4; id += 2) {
            machine.apply(id + 2, 1, new StandbyRequest.Transition(id, StandbyState.Mode.FENCED, id + 1, 0, 0));
            machine.apply(id + 3, 1, new StandbyRequest.Transition(id + 1, StandbyState.Mode.SERVING, id + 2, 0, 9));
        }
        machine.applied();
        return machine;
    }

    private static Machine machineAfter(int puts) {
        return machine(puts, "", List.of(SELF, PEER));
    }

    private static Machine machineOfThree(int puts, String value) {
        return machine(puts, value, List.of(SELF, PEER, THIRD));
    }

    private static Machine machine(int puts, String value, List<Long> members) {
        Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        machine.bootstrapMembers(members.stream()
                .map(id -> new MemberRecord(id, "m" + id, List.of(), List.of(), false))
                .toList());
        for (int index = 1; index <= puts; index++) {
            machine.apply(index, 1, new Request.Put(Bytes.utf8("k"), Bytes.utf8(value), 0, false, false, false));
        }
        machine.applied();
        return machine;
    }

    /** Up to the read barrier, after five puts here. */
    private void compareWith(Machine peer) {
        begin(machineAfter(5));
        respond(PEER, peer);
        passReadBarrier();
    }

    /** Up to the read barrier; the third member is in another state at each of the two requests. */
    private void compareWithACorruptPeerAnd(Machine thirdAtFirst, Machine thirdLater) {
        begin(machineOfThree(5, "right"));
        for (Machine third : List.of(thirdAtFirst, thirdLater)) {
            assertThat(sent).as("requests to the peers").hasSize(2);
            respond(PEER, machineOfThree(5, "wrong"));
            respond(THIRD, third);
        }
        passReadBarrier();
    }

    private void begin(Machine own) {
        member.machineState().publishMachine(own);
        member.machineState().machineOpened(own);
        member.raftState().publishView(new RaftView(1, SELF, 0, 0, 0, false));
        checks.run(CorruptionChecks.Timer.COMPARE);
        hash();
    }

    private void respond(long from, Machine peer) {
        HashQuestion question = (HashQuestion) sent.remove(0);
        HashAnswer answer = HashAnswer.ofKeys(question.correlation(), HashState.FUTURE, 0, 0, 0);
        if (peer.hashKv(question.revision()) instanceof Outcome.Done done) {
            var kv = (Response.HashKv) done.response();
            answer = HashAnswer.ofKeys(
                    question.correlation(), HashState.HASHED, kv.revision(), kv.hash(), kv.compactRevision());
        }
        checks.run(new CheckCommand.Answered(from, answer));
    }

    private void passReadBarrier() {
        member.inFlight()
                .reads
                .take(1, read -> 1, read -> true)
                .forEach(read -> member.inFlight().pending.complete(read.id(), new Outcome.Done(new Response.Done(1))));
        checks.runOne();
    }

    private void hash() {
        reader.run(Reader.Next.INSTANCE);
        checks.runOne();
    }

    private List<Request> verdict() {
        hash();
        return member.inFlight().proposals.take(10, proposal -> 1, proposal -> true).stream()
                .map(proposal -> EntryCodec.decode(proposal.payload()).request())
                .toList();
    }
}
