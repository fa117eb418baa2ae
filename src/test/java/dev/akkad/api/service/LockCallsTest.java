package dev.akkad.api.service;

import static dev.akkad.api.service.QueueFixture.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.api.FakeMember;
import dev.akkad.api.GrpcClient;
import dev.akkad.api.MachineMember;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.pb.v3lockpb.LockRequest;
import dev.akkad.machine.wire.pb.v3lockpb.LockResponse;
import dev.akkad.machine.wire.pb.v3lockpb.UnlockRequest;
import dev.akkad.machine.wire.pb.v3lockpb.UnlockResponse;
import io.grpc.CallOptions;
import io.grpc.Status;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
final class LockCallsTest {
    private static final LockResponse LOCKED = LockResponse.getDefaultInstance();
    private static final int CROWD = 1_000;

    private final QueueFixture queue = new QueueFixture(9);
    private final MachineMember member = queue.member;

    @AfterEach
    void close() {
        queue.close();
    }

    private static LockRequest request(long lease) {
        return LockRequest.newBuilder().setName(text("l")).setLease(lease).build();
    }

    private Status refusal(long lease) {
        return queue.client.refusal("v3lockpb.Lock/Lock", request(lease), LOCKED);
    }

    private static void assertUnknown(Status status, String text) {
        assertThat(status.getCode()).isEqualTo(Status.Code.UNKNOWN);
        assertThat(status.getDescription()).isEqualTo(text);
    }

    @Test
    void aFreeLockTakesOneRequest() throws InterruptedException {
        LockResponse locked = queue.lock(7).next();

        assertThat(locked.getKey()).isEqualTo(text("l/7"));
        assertThat(locked.getHeader().getRevision()).isEqualTo(2);
        assertThat(locked.getHeader().getMemberId()).isEqualTo(FakeMember.MEMBER_ID);
        assertThat(member.submitted).hasSize(1);
        assertThat(queue.get("l/7").kvs().get(0).lease()).isEqualTo(7);
        assertThat(member.watches).isEmpty();
    }

    @Test
    void withoutALeaseTheServerGrantsOneOfAMinute() throws InterruptedException {
        LockResponse locked = queue.lock(0).next();

        assertThat(locked.getKey()).isEqualTo(text("l/1000"));
        member.run(() -> assertThat(member.machine.lease(0x1000).ttlSeconds()).isEqualTo(60));
    }

    @Test
    void waitersAreServedInQueueOrder() throws InterruptedException {
        queue.lock(5).next();
        var second = queue.waiting(9);
        var third = queue.waiting(1);
        var fourth = queue.waiting(4);

        long freed = queue.unlock("l/5").getHeader().getRevision();
        LockResponse locked = second.next();
        assertThat(locked.getKey()).isEqualTo(text("l/9"));
        assertThat(locked.getHeader().getRevision()).isEqualTo(freed);
        assertThat(third.end).isNotDone();
        queue.unlock("l/9");
        assertThat(third.next().getKey()).isEqualTo(text("l/1"));
        queue.unlock("l/1");
        assertThat(fourth.next().getKey()).isEqualTo(text("l/4"));

        assertThat(fourth.end().isOk()).isTrue();
        assertThat(member.watches).isEmpty();
    }

    @Test
    void aWaiterThatCancelsMidQueueReleasesNoOther() throws InterruptedException {
        queue.lock(1).next();
        var second = queue.waiting(2);
        var third = queue.waiting(3);

        second.cancel();
        queue.awaitSubmitted(QueueFixture::isDeparture);
        queue.awaitSubmitted(QueueFixture::isLook);

        assertThat(queue.get("l/2").kvs()).isEmpty();
        assertThat(third.responses).isEmpty();
        queue.unlock("l/1");
        assertThat(third.next().getKey()).isEqualTo(text("l/3"));
    }

    @Test
    @Group.Units
    void theDeadlineOfAWaiterRemovesItsKey() throws InterruptedException {
        queue.lock(1).next();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.SECONDS);
        try {
            queue.client.unary("v3lockpb.Lock/Lock", request(2), LOCKED, options);
            throw new AssertionError("locked");
        } catch (io.grpc.StatusRuntimeException late) {
            assertThat(late.getStatus().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
        }

        queue.awaitSubmitted(QueueFixture::isDeparture);
        assertThat(queue.get("l/2").kvs()).isEmpty();
        assertThat(member.watches).isEmpty();
    }

    @Test
    void aKeyThatIsPutAfterItsCallWasCancelledIsRemoved() throws InterruptedException {
        CountDownLatch held = queue.hold();
        var call = queue.lock(2);
        queue.settle();
        call.cancel();
        queue.settle();
        held.countDown();

        queue.awaitSubmitted(QueueFixture::isTake);
        queue.awaitSubmitted(QueueFixture::isDeparture);
        assertThat(queue.get("l/2").kvs()).isEmpty();
    }

    @Test
    void aFreshLeaseGoesWithItsWaiter() throws InterruptedException {
        queue.lock(1).next();
        var second = queue.lock(0);
        queue.awaitSubmitted(QueueFixture::isLook);

        second.cancel();

        queue.awaitSubmitted(request -> request.equals(new Request.LeaseRevoke(0x1000)));
        assertThat(queue.get("l/1000").kvs()).isEmpty();
        member.run(() -> assertThat(member.machine.lease(0x1000)).isNull());
    }

    @Test
    void aFreshLeaseGrantedAfterTheCallWasCancelledIsRevoked() throws InterruptedException {
        CountDownLatch held = queue.hold();
        var call = queue.lock(0);
        queue.settle();
        call.cancel();
        queue.settle();
        held.countDown();

        queue.awaitSubmitted(request -> request.equals(new Request.LeaseRevoke(0x1000)));
    }

    @Test
    void theSameLeaseHasTheLockAlready() throws InterruptedException {
        queue.lock(1).next();

        LockResponse again = queue.lock(1).next();

        assertThat(again.getKey()).isEqualTo(text("l/1"));
        assertThat(queue.get("l/1").kvs().get(0).createRevision()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateCleanUpSparesTheLockOfARepeatedCall(boolean isRepeatedWhileWaiting) throws InterruptedException {
        queue.lock(1).next();
        Request late = queue.cancelAndDelayDeparture(queue.waiting(2));
        var third = queue.waiting(3);
        if (isRepeatedWhileWaiting) {
            var repeated = queue.waiting(2);
            queue.unlock("l/1");
            repeated.next();
        } else {
            queue.unlock("l/1");
            queue.lock(2).next();
        }

        member.done(late);

        assertThat(queue.get("l/2").kvs()).hasSize(1);
        assertThat(third.responses).isEmpty();
    }

    /** A frozen member may serve the abandoned call after its repetition. */
    @Test
    void aLateCleanUpSparesTheLockOfAnEarlierCall() throws InterruptedException {
        queue.lock(1).next();
        var earlier = queue.waiting(2);
        Request late = queue.cancelAndDelayDeparture(queue.waiting(2));
        queue.unlock("l/1");
        earlier.next();

        member.done(late);

        assertThat(queue.get("l/2").kvs()).hasSize(1);
    }

    @Test
    void aRepeatedCallKeepsItsPlaceWhenTheFirstIsCancelled() throws InterruptedException {
        queue.lock(1).next();
        var first = queue.waiting(2);
        queue.waiting(3);
        var repeated = queue.waiting(2);

        first.cancel();
        queue.awaitSubmitted(QueueFixture::isDeparture);
        queue.unlock("l/1");

        assertThat(repeated.next().getKey()).isEqualTo(text("l/2"));
    }

    @Test
    void aRepeatedCallQueuesAgainIfTheCleanUpOvertakesItsClaim() throws InterruptedException {
        queue.lock(1).next();
        Request late = queue.cancelAndDelayDeparture(queue.waiting(2));
        member.obstacle = request -> {
            if (QueueFixture.isTake(request)) {
                member.submit(late, done -> {});
            }
            return null;
        };
        var repeated = queue.lock(2);
        queue.awaitSubmitted(QueueFixture::isClaim);

        queue.unlock("l/1");

        assertThat(repeated.next().getKey()).isEqualTo(text("l/2"));
    }

    @Test
    void aWaiterWhoseKeyIsDeletedBeforeItsClaimDoesNotQueueAgain() throws InterruptedException {
        queue.lock(1).next();
        var earlier = queue.waiting(2);
        queue.cancelAndDelayDeparture(queue.waiting(2));
        member.obstacle = request -> {
            if (QueueFixture.isLook(request)) {
                // Between this read and the claim that follows it.
                member.submit(new Request.DeleteRange(KeyRange.single(Bytes.utf8("l/2")), false), done -> {});
            }
            return null;
        };

        queue.unlock("l/1");

        assertUnknown(earlier.end(), "mutex: session is expired");
        assertThat(queue.get("l/2").kvs()).isEmpty();
    }

    /** It would defeat the earlier call's clean-up, and so leave a key that nobody holds. */
    @Test
    void aClaimRefusedForOverloadIsNotRepeatedAfterItsCallWasCancelled() throws InterruptedException {
        queue.lock(1).next();
        queue.cancelAndDelayDeparture(queue.waiting(2));
        member.obstacle = request -> QueueFixture.isClaim(request) ? EtcdError.TOO_MANY_REQUESTS : null;
        var repeated = queue.lock(2);
        queue.awaitSubmitted(QueueFixture::isClaim);
        // The refusal reaches the call's loop, which starts the pause.
        member.run(() -> {});
        queue.settle();

        repeated.cancel();
        queue.settle();
        member.run(member.submitted::clear);

        // This call's pause starts later on the same loop, so it also ends later.
        queue.lock(1);
        List<Request> claims =
                List.of(queue.awaitSubmitted(QueueFixture::isClaim), queue.awaitSubmitted(QueueFixture::isClaim));
        assertThat(claims)
                .allSatisfy(claim -> assertThat(((Request.Txn) claim).success())
                        .startsWith(CandidateQueue.touch(Bytes.utf8("l/1"))));
    }

    @Test
    void aRepeatedCallThatIsCancelledRemovesTheKey() throws InterruptedException {
        queue.lock(1).next();
        queue.cancelAndDelayDeparture(queue.waiting(2));

        queue.waiting(2).cancel();

        queue.awaitSubmitted(QueueFixture::isDeparture);
        assertThat(queue.get("l/2").kvs()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aCallThatIsCancelledDuringItsClaimRemovesOnlyAWaitersKey(long lease) throws InterruptedException {
        queue.lock(1).next();
        queue.cancelAndDelayDeparture(queue.waiting(2));
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        member.obstacle = request -> {
            if (QueueFixture.isClaim(request)) {
                cancelled.orTimeout(20, TimeUnit.SECONDS).join();
            }
            return null;
        };
        var repeated = queue.lock(lease);
        queue.awaitSubmitted(QueueFixture::isClaim);

        repeated.cancel();
        queue.settle();
        cancelled.complete(null);
        // The claim's answer reaches the call's loop, which then submits any clean-up.
        member.run(() -> {});
        queue.settle();

        assertThat(queue.get("l/1").kvs()).hasSize(1);
        assertThat(queue.get("l/2").kvs()).hasSize(lease == 2 ? 0 : 1);
    }

    @Test
    void aRepeatedCallKeepsTheValueThatTheHolderPut() throws InterruptedException {
        queue.lock(1).next();
        member.done(new Request.Put(Bytes.utf8("l/1"), Bytes.utf8("host-a"), 1, false, false, false));

        queue.lock(1).next();

        assertThat(queue.get("l/1").kvs()).singleElement().satisfies(seat -> {
            assertThat(seat.value().utf8()).isEqualTo("host-a");
            assertThat(seat.lease()).isEqualTo(1);
        });
    }

    @Test
    void cancellingASecondCallOfTheHolderDoesNotUnlock() throws InterruptedException {
        queue.lock(1).next();
        CountDownLatch held = queue.hold();
        var again = queue.lock(1);
        queue.settle();
        again.cancel();
        queue.settle();
        held.countDown();
        queue.awaitSubmitted(QueueFixture::isTake);
        queue.settle();

        assertThat(queue.get("l/1").kvs()).hasSize(1);
    }

    @Test
    void anUnknownLeaseIsRefused() {
        assertUnknown(refusal(77), "etcdserver: requested lease not found");
    }

    @Test
    void anyRefusalKeepsItsTextAndLosesItsCode() {
        member.obstacle = request -> EtcdError.NO_SPACE;

        assertUnknown(refusal(1), "etcdserver: mvcc: database space exceeded");
        assertUnknown(refusal(0), "etcdserver: mvcc: database space exceeded");
    }

    @Test
    void aWaiterWhoseLeaseExpiredGetsAnError() throws InterruptedException {
        queue.lock(1).next();
        var second = queue.waiting(2);
        member.done(new Request.LeaseRevoke(2));

        queue.unlock("l/1");

        assertUnknown(second.end(), "mutex: session is expired");
    }

    @Test
    void aRecreatedKeyDoesNotCountAsTheWaitersKey() throws InterruptedException {
        queue.lock(1).next();
        var second = queue.waiting(2);
        var third = queue.waiting(3);
        queue.delete("l/2");
        queue.awaitSubmitted(QueueFixture::isLook);
        var secondAgain = queue.waiting(2);

        queue.unlock("l/1");

        assertUnknown(second.end(), "mutex: session is expired");
        assertThat(third.next().getKey()).isEqualTo(text("l/3"));
        assertThat(secondAgain.responses).isEmpty();
        assertThat(secondAgain.end).isNotDone();
    }

    @Test
    void aWaiterOvertakenByACompactionLooksAgain() throws InterruptedException {
        queue.lock(1).next();
        AtomicInteger looks = new AtomicInteger();
        member.obstacle = request -> {
            if (QueueFixture.isLook(request) && looks.incrementAndGet() == 1) {
                // Between this read and the watch that follows it.
                member.submit(new Request.DeleteRange(KeyRange.single(Bytes.utf8("l/1")), false), done -> {});
                member.submit(put("a"), done -> {});
                member.submit(put("b"), done -> {});
                member.submit(new Request.Compact(6, false), done -> {});
            }
            return null;
        };

        assertThat(queue.lock(2).next().getKey()).isEqualTo(text("l/2"));
        assertThat(looks).hasValue(2);
    }

    private static Request put(String key) {
        return new Request.Put(Bytes.utf8(key), Bytes.EMPTY, 0, false, false, false);
    }

    @Test
    void aWaiterOutlivesItsWatchSession() throws InterruptedException {
        queue.lock(1).next();
        var second = queue.waiting(2);
        queue.settle();
        member.run(() -> member.watches.forEach(MachineMember.MachineWatch::die));
        queue.awaitSubmitted(QueueFixture::isLook);

        assertThat(second.responses).isEmpty();
        queue.unlock("l/1");
        assertThat(second.next().getKey()).isEqualTo(text("l/2"));
    }

    @Test
    void aRefusedWatchEndsTheWait() throws InterruptedException {
        queue.lock(1).next();
        var second = queue.waiting(2);
        queue.settle();

        member.run(() -> member.watches.forEach(watch -> watch.refuse("no such thing")));

        assertUnknown(second.end(), "no such thing");
        queue.awaitSubmitted(QueueFixture::isDeparture);
        assertThat(queue.get("l/2").kvs()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADER_CHANGED", "TOO_MANY_REQUESTS"})
    void aWaiterOutlivesAnElectionAndAnOverload(EtcdError passing) throws InterruptedException {
        queue.lock(1).next();
        AtomicInteger looks = new AtomicInteger();
        member.obstacle = request -> QueueFixture.isLook(request) && looks.incrementAndGet() <= 2 ? passing : null;

        var second = queue.waiting(2);
        queue.awaitSubmitted(QueueFixture::isLook);
        queue.awaitSubmitted(QueueFixture::isLook);
        queue.unlock("l/1");

        assertThat(second.next().getKey()).isEqualTo(text("l/2"));
    }

    @Test
    void aReadTimeoutEndsTheWaitAndTheKeyIsDeletedLater() throws InterruptedException {
        queue.lock(1).next();
        AtomicInteger departures = new AtomicInteger();
        member.obstacle = request ->
                QueueFixture.isLook(request) || QueueFixture.isDeparture(request) && departures.incrementAndGet() < 3
                        ? EtcdError.TIMEOUT
                        : null;

        assertUnknown(refusal(2), "etcdserver: request timed out");

        for (int i = 0; i < 3; i++) {
            queue.awaitSubmitted(QueueFixture::isDeparture);
        }
        assertThat(queue.get("l/2").kvs()).isEmpty();
        assertThat(departures).hasValue(3);
    }

    @Test
    void unlockDeletesAndDoesNotMindIfThereIsNothing() throws InterruptedException {
        queue.lock(1).next();

        assertThat(queue.unlock("l/1").getHeader().getRevision()).isEqualTo(3);
        assertThat(queue.unlock("l/1").getHeader().getRevision()).isEqualTo(3);
        assertUnknown(
                queue.client.refusal(
                        "v3lockpb.Lock/Unlock",
                        UnlockRequest.getDefaultInstance(),
                        UnlockResponse.getDefaultInstance()),
                "etcdserver: key is not provided");
    }

    @Test
    void aCallThatRequiresALeaderIsRefusedAtOnceWithoutOne() {
        queue.client.withHeader("hasleader", "true");
        member.status = FakeMember.withoutLeader();

        Status status = refusal(1);

        assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(status.getDescription()).isEqualTo("etcdserver: no leader");
    }

    @Test
    @Group.Limits
    void aThousandWaitersCostNoThread() throws InterruptedException {
        for (int i = 0; i < CROWD; i++) {
            member.done(new Request.LeaseGrant(10_000 + i, 3600));
        }
        queue.lock(1).next();
        int threads = ManagementFactory.getThreadMXBean().getThreadCount();
        List<GrpcClient.Stream<LockRequest, LockResponse>> calls = new ArrayList<>();
        for (int i = 0; i < CROWD; i++) {
            calls.add(queue.waiting(10_000 + i));
        }
        assertThat(ManagementFactory.getThreadMXBean().getThreadCount()).isLessThan(threads + CROWD / 10);

        String holder = "l/1";
        for (var call : calls) {
            assertThat(call.responses).isEmpty();
            queue.unlock(holder);
            holder = call.next().getKey().toStringUtf8();
        }

        assertThat(holder).isEqualTo("l/" + Long.toHexString(10_000 + CROWD - 1));
        assertThat(member.watches).isEmpty();
    }
}
