package dev.akkad.member.client.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.client.pending.Proposal;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.runtime.MemberContext;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** The error that a client gets when its request times out. */
final class TimeoutsTest {
    private static final long SELF = 7;
    /** As in the test's settings. */
    private static final long ELECTION_MILLIS = 1000;

    private static final long ELECTED_AT_MILLIS = 50_000;
    private static final long LONG_AFTER = ELECTED_AT_MILLIS + 10 * ELECTION_MILLIS;

    private final MemberContext member = MemberContexts.of(SELF, new ArrayList<>());

    private void lead() {
        member.raftState().publishView(new RaftView(2, SELF, 1, 1, ELECTED_AT_MILLIS, false));
    }

    private EtcdError reason(PendingRequests.Kind kind, long startedMillis) {
        return Timeouts.reason(
                member.env(), member.raftState(), new PendingRequests.Waiting(1, kind, startedMillis, outcome -> {}));
    }

    @Test
    void aTimedOutRequestLeavesItsQueueWithoutALeader() {
        member.inFlight()
                .pending
                .register(
                        new PendingRequests.Waiting(1, PendingRequests.Kind.PROPOSAL, -LONG_AFTER, 100, outcome -> {}));
        member.inFlight()
                .pending
                .register(new PendingRequests.Waiting(2, PendingRequests.Kind.READ, -LONG_AFTER, outcome -> {}));
        member.inFlight()
                .pending
                .register(new PendingRequests.Waiting(3, PendingRequests.Kind.PROPOSAL, 0, 10, outcome -> {}));
        member.inFlight().proposals.putBack(new Proposal(1, Bytes.EMPTY));
        member.inFlight().reads.putBack(new PendingRead(2, null));
        member.inFlight().proposals.putBack(new Proposal(3, Bytes.EMPTY));

        Timeouts.refuseOverdue(member.env(), member.raftState(), member.inFlight());

        assertThat(member.inFlight().proposals.size()).isOne();
        assertThat(member.inFlight().reads.size()).isZero();
        assertThat(member.inFlight().pending.bytes()).isEqualTo(10);
        assertThat(member.env().meters().raft().proposalsFailed).hasValue(1);
    }

    @Test
    void withoutALeaderTheOutcomeIsUnknown() {
        assertThat(reason(PendingRequests.Kind.PROPOSAL, 0)).isEqualTo(EtcdError.DEADLINE_EXCEEDED);
        assertThat(reason(PendingRequests.Kind.LEASE, 0)).isEqualTo(EtcdError.NO_LEADER);
        assertThat(reason(PendingRequests.Kind.READ, 0)).isEqualTo(EtcdError.TIMEOUT);
    }

    @Test
    void aRequestShortlyBeforeAnElectionMayBeLostWithTheLeader() {
        lead();

        long before = ELECTED_AT_MILLIS - ELECTION_MILLIS;
        assertThat(reason(PendingRequests.Kind.PROPOSAL, before)).isEqualTo(EtcdError.TIMEOUT_LEADER_FAIL);
        assertThat(reason(PendingRequests.Kind.READ, before)).isEqualTo(EtcdError.LEADER_CHANGED);
        long longBefore = ELECTED_AT_MILLIS - 3 * ELECTION_MILLIS;
        assertThat(reason(PendingRequests.Kind.PROPOSAL, longBefore)).isEqualTo(EtcdError.TIMEOUT);
        assertThat(reason(PendingRequests.Kind.PROPOSAL, LONG_AFTER)).isEqualTo(EtcdError.TIMEOUT);
    }

    @Test
    void aTransferThatTakesTooLongHasATextOfItsOwn() {
        lead();

        assertThat(reason(PendingRequests.Kind.TRANSFER, LONG_AFTER)).isEqualTo(EtcdError.TIMEOUT_LEADER_TRANSFER);
    }
}
