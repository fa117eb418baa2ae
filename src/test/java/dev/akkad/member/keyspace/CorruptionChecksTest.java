package dev.akkad.member.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemberRecord;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.codec.PeerMessage.HashAnswer;
import dev.akkad.member.codec.PeerMessage.HashQuestion;
import dev.akkad.member.codec.PeerMessage.HashState;
import dev.akkad.member.node.MemberContext;
import dev.akkad.member.node.MemberNode;
import dev.akkad.member.protocol.CheckCommand;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.state.RaftView;
import dev.akkad.wire.EntryCodec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One periodic comparison, step by step on one thread. */
final class CorruptionChecksTest {
    private static final long SELF = 7;
    private static final long PEER = 8;

    private final List<PeerMessage> sent = new ArrayList<>();
    private final MemberContext member = MemberContexts.of(SELF, sent);
    private final MemberNode node = new MemberNode(member);
    private final ReaderQueue lane = new ReaderQueue();
    private final BehaviorTestKit<Reader.Command> reader = BehaviorTestKit.create(lane.reader(member.forReaders()));
    private final BehaviorTestKit<CheckCommand> checks = BehaviorTestKit.create(CorruptionChecks.create(
            member.forChecks(),
            TestInbox.<GuardianCommand>create().getRef(),
            new Readers(lane, List.of(lane), lane, member.inFlight().pending),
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
        member.machineState().opened = machineAfter(2);
        assertThat(verdict()).isEmpty();

        compareWith(machineAfter(6));
        assertThat(verdict()).as("the next comparison").hasSize(1);
    }

    private static Machine machineAfter(int puts) {
        Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        machine.bootstrapMembers(List.of(
                new MemberRecord(SELF, "a", List.of(), List.of(), false),
                new MemberRecord(PEER, "b", List.of(), List.of(), false)));
        for (int index = 1; index <= puts; index++) {
            machine.apply(index, 1, new Request.Put(Bytes.utf8("k"), Bytes.EMPTY, 0, false, false, false));
        }
        machine.applied();
        return machine;
    }

    /** Up to the read barrier, after five puts here. */
    private void compareWith(Machine peer) {
        member.machineState().machine = machineAfter(5);
        member.machineState().opened = member.machineState().machine;
        member.raftState().view = new RaftView(1, SELF, 0, 0, 0, false);
        checks.run(CorruptionChecks.Timer.COMPARE);
        hash();
        HashQuestion question = (HashQuestion) sent.remove(0);
        var kv = (Response.HashKv) ((Outcome.Done) peer.hashKv(question.revision())).response();
        checks.run(new CheckCommand.Answered(
                PEER,
                HashAnswer.ofKeys(
                        question.correlation(), HashState.HASHED, kv.revision(), kv.hash(), kv.compactRevision())));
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
