package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.pending.ConfirmedRound;
import dev.akkad.member.client.pending.LeaderProof;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import dev.akkad.raft.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a leader with a long apply backlog answers about its leases; uses the real core. */
final class LeaderProofsTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final long LEASE = 100;
    private static final long OTHER = 101;

    private final MemberContext member = MemberContexts.of(7, new ArrayList<>());
    private final Raft raft = MemberContexts.loneRaft(member);
    private final LeaderProofs proofs = new LeaderProofs();
    private final List<Outcome> answers = new ArrayList<>();

    private void carryOut(Input input) {
        for (Step step = raft.step(input); !step.events().isEmpty(); ) {
            step = raft.step(new Input.Persisted(step.sequence()));
        }
    }

    private void commit(Request... requests) {
        carryOut(new Input.Propose(Arrays.stream(requests)
                .map(request -> EntryCodec.encode(member.env().nextId(), request))
                .toList()));
    }

    private PendingRead read(LeaderProof proof) {
        long id = member.env().nextId();
        member.inFlight().pending.register(new PendingRequests.Waiting(id, PendingRequests.Kind.READ, 0, answers::add));
        return new PendingRead(id, null, Credentials.NOBODY, proof);
    }

    private List<PendingRead> waiting(PendingRead... reads) {
        return proofs.answer(
                member.machineState(), member.inFlight(), raft, new ConfirmedRound(raft.committed(), List.of(reads)));
    }

    private PendingRead renewal(long lease) {
        return read(new LeaderProof(lease, true, 0, 0));
    }

    private static Request put(int bytes) {
        return new Request.Put(KEY, Bytes.wrap(new byte[bytes]), 0, false, false, false);
    }

    @Test
    void aKnownLeaseIsRenewedDespiteAnApplyBacklog() {
        carryOut(Input.Campaign.INSTANCE);
        commit(put(10), put(100_000), new Request.LeaseRevoke(OTHER), put(10));

        assertThat(waiting(renewal(LEASE))).isEmpty();

        assertThat(answers).containsExactly(new Outcome.Done(new Response.Done(1)));
    }

    @Test
    void aLeaseWithAnUnappliedRevocationIsNotRenewed() {
        carryOut(Input.Campaign.INSTANCE);
        commit(put(10), new Request.LeaseRevoke(LEASE), put(10));
        PendingRead early = renewal(LEASE);
        assertThat(waiting(early)).containsExactly(early);
        commit(put(10), new Request.LeaseRevoke(OTHER));
        PendingRead other = renewal(OTHER);
        PendingRead again = renewal(LEASE);
        assertThat(waiting(other, again)).containsExactly(other, again);

        member.machineState().publishApplied(raft.committed() - 1);
        assertThat(waiting(other, renewal(LEASE))).containsExactly(other);
        member.machineState().publishApplied(raft.committed());
        assertThat(waiting(renewal(OTHER))).isEmpty();

        assertThat(answers).hasSize(2);
    }

    @Test
    void answersThatNeedTheMachineWaitForIt() {
        carryOut(Input.Campaign.INSTANCE);
        PendingRead list = read(null);
        PendingRead unknown = read(new LeaderProof(LEASE, false, 0, 0));

        assertThat(waiting(list, unknown)).containsExactly(list, unknown);
    }

    @Test
    void aNonLeaderAnswersThatItDoesNotLead() {
        PendingRead list = read(null);

        assertThat(waiting(renewal(LEASE), list)).containsExactly(list);

        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.LEADER_CHANGED));
    }
}
