package dev.akkad.member.client.pending;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.heap.TestCall;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.runtime.settings.QueueLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PendingRequestsTest {
    private static final Outcome DONE = new Outcome.Done(new Response.Done(7));
    private static final QueueLimits LIMITS = new QueueLimits(10, 1000, 1, 1, 1, 1);

    private final PendingRequests pending = new PendingRequests(LIMITS, new HeapPool(HeapPlan.UNLIMITED));
    private final List<Outcome> answers = new ArrayList<>();

    private boolean register(long id, long startedMillis) {
        return pending.register(
                new PendingRequests.Waiting(id, PendingRequests.Kind.PROPOSAL, startedMillis, answers::add));
    }

    private static PendingRequests.Handed handed(long id) {
        return new PendingRequests.Handed(new Proposal(id, Bytes.EMPTY), 1, 0);
    }

    @Test
    void aRequestIsAnsweredOnce() {
        register(1, 0);

        pending.complete(1, DONE);
        pending.complete(1, DONE);
        int failed = pending.expire(100, waiting -> EtcdError.TIMEOUT).size();

        assertThat(answers).containsExactly(DONE);
        assertThat(failed).isZero();
        assertThat(pending.size()).isZero();
    }

    @Test
    void anUnknownRequestIsIgnored() {
        pending.complete(42, DONE);

        assertThat(answers).isEmpty();
        assertThat(pending.handOver(handed(42))).isFalse();
    }

    @Test
    void aRequestThatTimesOutDuringItsHandOverIsNotProposed() {
        List<Boolean> mayStillCommit = new ArrayList<>();
        Reply<Outcome> timesOut = new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                answers.add(outcome);
            }

            @Override
            public boolean isWanted() {
                pending.complete(1, new Outcome.Refused(EtcdError.TIMEOUT));
                return true;
            }
        };
        pending.register(new PendingRequests.Waiting(1, PendingRequests.Kind.PROPOSAL, 0, timesOut)
                .endingWith(mayStillCommit::add));

        assertThat(pending.handOver(handed(1))).isFalse();
        assertThat(mayStillCommit).containsExactly(false);
    }

    @Test
    void anAbandonedRequestIsNotProposed() {
        pending.register(new PendingRequests.Waiting(1, PendingRequests.Kind.PROPOSAL, 0, new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                answers.add(outcome);
            }

            @Override
            public boolean isWanted() {
                return false;
            }
        }));

        assertThat(pending.handOver(handed(1))).isFalse();
        assertThat(pending.size()).isZero();
        assertThat(answers).isEmpty();
    }

    @Test
    void onlyThoseThatWaitedTooLongExpire() {
        register(1, 10);
        register(2, 20);
        register(3, 30);
        pending.complete(1, DONE);

        int failed = pending.expire(20, waiting -> EtcdError.TIMEOUT).size();

        assertThat(failed).isEqualTo(1);
        assertThat(answers).containsExactly(DONE, new Outcome.Refused(EtcdError.TIMEOUT));
        assertThat(pending.isWaiting(3)).isTrue();
    }

    @Test
    void theTimeoutReasonDependsOnWhetherRaftHadTheRequest() {
        register(1, 0);
        register(2, 0);
        pending.handOver(handed(2));

        pending.expire(0, waiting -> waiting.handedOver() ? EtcdError.TIMEOUT : EtcdError.DEADLINE_EXCEEDED);

        assertThat(answers)
                .containsExactly(
                        new Outcome.Refused(EtcdError.DEADLINE_EXCEEDED), new Outcome.Refused(EtcdError.TIMEOUT));
    }

    @Test
    void aReadThatHasBegunDoesNotExpire() {
        register(1, 0);
        register(2, 0);
        pending.begin(1);

        int failed = pending.expire(100, waiting -> EtcdError.TIMEOUT).size();
        pending.complete(1, DONE);

        assertThat(failed).isEqualTo(1);
        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.TIMEOUT), DONE);
    }

    @Test
    void aReadThatEndedWithoutAnAnswerExpires() {
        register(1, 0);
        pending.begin(1);
        pending.expire(100, waiting -> EtcdError.TIMEOUT);

        pending.putBack(1);
        pending.expire(100, waiting -> EtcdError.TIMEOUT);

        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.TIMEOUT));
    }

    @Test
    void anExpiredRequestIsNotStarted() {
        register(1, 0);
        pending.expire(100, waiting -> EtcdError.TIMEOUT);

        assertThat(pending.begin(1)).isFalse();
    }

    @Test
    void aReadThatRunsIsAnsweredWhenTheMemberStops() {
        register(1, 0);
        pending.begin(1);
        pending.expire(100, waiting -> EtcdError.TIMEOUT);

        pending.failAll(EtcdError.STOPPED);

        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.STOPPED));
    }

    @Test
    void tooManyRequestsAreRefusedAtOnce() {
        for (int id = 1; id <= LIMITS.requests(); id++) {
            assertThat(register(id, 0)).isTrue();
        }

        boolean taken = register(LIMITS.requests() + 1, 0);

        assertThat(taken).isFalse();
        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
    }

    @Test
    void aStoppingMemberAnswersEveryone() {
        register(1, 0);
        register(2, 0);

        pending.failAll(EtcdError.STOPPED);

        assertThat(answers).hasSize(2).containsOnly(new Outcome.Refused(EtcdError.STOPPED));
    }

    @Test
    void writesAreRefusedWhileTooManyBytesWaitAndReadsAreNot() {
        assertThat(register(1, PendingRequests.Kind.PROPOSAL, 5000))
                .as("one alone may be larger than the limit")
                .isTrue();
        assertThat(register(2, PendingRequests.Kind.PROPOSAL, 1)).isFalse();
        assertThat(register(3, PendingRequests.Kind.READ, 0)).isTrue();

        pending.complete(1, DONE);

        assertThat(register(4, PendingRequests.Kind.PROPOSAL, 1)).isTrue();
    }

    @Test
    void leasesAreRenewedWhileOtherRequestsAreRefused() {
        for (int id = 1; id <= LIMITS.requests(); id++) {
            register(-id, PendingRequests.Kind.READ, 0);
        }

        for (int id = 1; id <= PendingRequests.LEASE_REQUESTS_MAX; id++) {
            assertThat(register(id, PendingRequests.Kind.LEASE, 0)).isTrue();
        }
        assertThat(register(Long.MAX_VALUE, PendingRequests.Kind.LEASE, 0)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"64, READ, 0", "64, READ, 100000", "64, PROPOSAL, 10", "64, PROPOSAL, 1000000", "4096, PROPOSAL, 10"})
    void noBacklogFillsTheHeapOrRefusesADeleteOrARenewal(long mebibytes, PendingRequests.Kind kind, int bytes) {
        HeapPool heap = new HeapPool(new HeapPlan(mebibytes << 20));
        PendingRequests requests =
                new PendingRequests(QueueLimits.forLog(heap.plan().logBytes()), heap);
        long id = 1;
        while (requests.admit(new PendingRequests.Waiting(id, kind, 0, bytes, answers::add))) {
            id++;
        }

        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
        assertThat(id * (PendingRequests.WAITING_BYTES + bytes))
                .isLessThan(heap.plan().poolBytes(0));
        assertThat(requests.admit(
                        new PendingRequests.Waiting(-1, PendingRequests.Kind.LEASE, 0, answers::add).renewing()))
                .isTrue();
        assertThat(requests.admit(new PendingRequests.Waiting(-2, PendingRequests.Kind.PROPOSAL, 0, 50, answers::add)
                        .releasing()))
                .isTrue();
        requests.failAll(EtcdError.STOPPED);
        assertThat(Budget.ALL).allMatch(budget -> heap.heldBytes(budget) == 0);
    }

    @Test
    void aWriteKeepsTheReservationOfACallThatHasGivenUp() {
        HeapPool heap = new HeapPool(HeapPlan.UNLIMITED);
        PendingRequests requests = new PendingRequests(QueueLimits.forLog(1 << 24), heap);
        Reservation call = TestCall.on(heap.connect("client", "client:1")).reservation;
        call.add(Budget.CALLS, 1000);
        call.add(Budget.ARRIVING, 50_000);
        requests.admit(new PendingRequests.Waiting(1, PendingRequests.Kind.PROPOSAL, 0, 50_010, new Reply<>() {
            @Override
            public void complete(Outcome outcome) {}

            @Override
            public Reservation reservation() {
                return call;
            }
        }));

        call.close();

        assertThat(heap.heldBytes(Budget.CALLS)).isEqualTo(1000 + PendingRequests.WAITING_BYTES);
        assertThat(heap.heldBytes(Budget.WRITES) + heap.heldBytes(Budget.ARRIVING))
                .isEqualTo(50_010);

        requests.complete(1, DONE);
        call.add(Budget.CALLS, 1);

        assertThat(Budget.ALL).allMatch(budget -> heap.heldBytes(budget) == 0);
    }

    private boolean register(long id, PendingRequests.Kind kind, int bytes) {
        return pending.register(new PendingRequests.Waiting(id, kind, 0, bytes, answers::add));
    }

    @Test
    void writesAloneAreProposalsAndFailOnceWhenTheirClientHasGone() {
        PendingRequests requests = new PendingRequests(QueueLimits.forLog(1 << 24), new HeapPool(HeapPlan.UNLIMITED));
        Reply<Outcome> gone = new Reply<>() {
            @Override
            public void complete(Outcome outcome) {}

            @Override
            public boolean isWanted() {
                return false;
            }
        };
        requests.register(new PendingRequests.Waiting(1, PendingRequests.Kind.PROPOSAL, 0, gone));
        requests.register(new PendingRequests.Waiting(2, PendingRequests.Kind.PROPOSAL, 0, gone));
        requests.register(new PendingRequests.Waiting(3, PendingRequests.Kind.READ, 0, gone));
        assertThat(requests.proposals()).isEqualTo(2);

        requests.complete(1, new Outcome.Done(new Response.Done(1)));
        assertThat(requests.expire(1, waiting -> EtcdError.TIMEOUT)).isEmpty();
        assertThat(List.of(requests.takeGivenUp(), requests.takeGivenUp())).containsExactly(2, 0);
    }
}
