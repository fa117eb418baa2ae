package dev.akkad.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.pending.ChangeRequests;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.RaftCommand;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How a membership change gets from the member that received it to the leader. */
final class MembershipChangeForwarderTest {
    private static final long SELF = 7;
    private static final long LEADER = 8;
    private static final long ID = 5;
    private static final MemberChange REMOVAL = new MemberChange(MemberChange.Kind.REMOVE, 9, List.of());
    private static final Principal CALLER = new Principal("root", 4);
    private static final PeerMessage.ChangeAsked ASKED =
            new PeerMessage.ChangeAsked(ID, MemberChange.Kind.REMOVE, 9, List.of(), true, 3, CALLER);

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<RaftCommand> raft = kit.createTestProbe();
    private final TestProbe<Outcome> client = kit.createTestProbe();
    private final List<PeerMessage> sent = new CopyOnWriteArrayList<>();
    private final MemberContext member = MemberContexts.of(SELF, sent);
    private final ActorRef<ForwarderCommand> desk = kit.spawn(MembershipChangeForwarder.create(
            member.env(),
            member.raftState(),
            member.machineState(),
            member.inFlight(),
            member.peerState(),
            raft.ref()));
    private volatile boolean isWanted = true;

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    private void leads(long leader) {
        member.raftState().publishView(new RaftView(1, leader, 0, 0, 0, false));
    }

    private void ask() {
        member.inFlight().changes.register(new ChangeRequests.Waiting(ID, REMOVAL, CALLER, true, 3, 0, new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                client.ref().tell(outcome);
            }

            @Override
            public boolean isWanted() {
                return isWanted;
            }
        }));
        desk.tell(ForwarderCommand.Look.NOW);
    }

    @Test
    void theLeaderIsAskedAgainUntilThereIsAnAnswer() {
        leads(LEADER);
        ask();

        client.awaitAssert(() -> assertThat(sent)
                .hasSizeGreaterThan(2)
                .allSatisfy(message -> assertThat(message).isEqualTo(ASKED)));
        member.inFlight().changes.complete(ID, new Outcome.Refused(EtcdError.MEMBER_NOT_FOUND));

        client.expectMessage(new Outcome.Refused(EtcdError.MEMBER_NOT_FOUND));
    }

    @Test
    void theLeaderForwardsToItself() {
        leads(SELF);
        ask();

        raft.expectMessage(new RaftCommand.AskChange(SELF, ASKED));
        assertThat(sent).isEmpty();
    }

    @Test
    void aChangeWaitsForALeader() {
        ask();
        leads(LEADER);

        client.awaitAssert(() -> assertThat(sent).contains(ASKED));
    }

    /** Until then the first attempt may turn out to have succeeded, with the refusal meant for the retry. */
    @Test
    void aRefusalWaitsUntilTheLeadersAppliedIndexIsReached() {
        leads(LEADER);
        member.machineState().publishApplied(9);
        ask();
        desk.tell(new ForwarderCommand.Refused(new PeerMessage.ChangeRefused(ID, EtcdError.MEMBER_NOT_FOUND, 10)));
        desk.tell(ForwarderCommand.Look.NOW);
        client.expectNoMessage();

        member.machineState().publishApplied(10);

        client.expectMessage(new Outcome.Refused(EtcdError.MEMBER_NOT_FOUND));
        assertThat(member.inFlight().changes.wanted()).isEmpty();
    }

    @Test
    void anAbandonedRequestIsNotForwarded() {
        leads(LEADER);
        ask();
        client.awaitAssert(() -> assertThat(sent).contains(ASKED));

        isWanted = false;
        member.inFlight()
                .changes
                .register(new ChangeRequests.Waiting(ID + 1, REMOVAL, CALLER, true, 3, 0, outcome -> {}));

        client.awaitAssert(() -> assertThat(sent).anyMatch(MembershipChangeForwarderTest::isTheSecond));
        sent.clear();
        client.awaitAssert(() -> assertThat(sent).anyMatch(MembershipChangeForwarderTest::isTheSecond));
        assertThat(sent).doesNotContain(ASKED);
    }

    private static boolean isTheSecond(PeerMessage message) {
        return message instanceof PeerMessage.ChangeAsked asked && asked.id() == ID + 1;
    }
}
