package dev.akkad.member.keyspace.read;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.RangeOptions;
import dev.akkad.machine.request.Request.RevisionFilter;
import dev.akkad.machine.request.Request.SortOrder;
import dev.akkad.machine.request.Request.SortTarget;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.runtime.settings.QueueLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReadersTest {
    private static final KeyRange ALL = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);

    private static final Request LIST = new Request.Range(ALL, 0, true, RangeOptions.DEFAULT);

    private final TestInbox<Reader.Command> points = TestInbox.create();
    private final TestInbox<Reader.Command> lists = TestInbox.create();
    private final PendingRequests pending =
            new PendingRequests(QueueLimits.forLog(0), new HeapPool(HeapPlan.UNLIMITED));
    private final Readers readers = new Readers(
            List.of(lane(points)),
            List.of(lane(lists)),
            lane(TestInbox.<Reader.Command>create()),
            lane(TestInbox.<Reader.Command>create()),
            pending);

    private static ReaderQueue lane(TestInbox<Reader.Command> reader) {
        ReaderQueue lane = new ReaderQueue();
        lane.servedBy(reader.getRef());
        return lane;
    }

    @Test
    void pointReadsDoNotWaitForLists() {
        KeyRange single = KeyRange.single(Bytes.utf8("k"));
        assertThat(isAmongPoints(new Request.Range(single, 0, true, RangeOptions.DEFAULT)))
                .isTrue();
        assertThat(isAmongPoints(range(1, SortOrder.NONE, SortTarget.KEY, RevisionFilter.NONE)))
                .isTrue();
        assertThat(isAmongPoints(range(10, SortOrder.ASCEND, SortTarget.KEY, RevisionFilter.NONE)))
                .isTrue();
    }

    @Test
    void aLimitThatBoundsOnlyTheResponseMakesNoPointRead() {
        assertThat(isAmongPoints(range(0, SortOrder.NONE, SortTarget.KEY, RevisionFilter.NONE)))
                .isFalse();
        assertThat(isAmongPoints(range(1_000, SortOrder.NONE, SortTarget.KEY, RevisionFilter.NONE)))
                .isFalse();
        assertThat(isAmongPoints(range(1, SortOrder.DESCEND, SortTarget.KEY, RevisionFilter.NONE)))
                .isFalse();
        assertThat(isAmongPoints(range(1, SortOrder.NONE, SortTarget.VALUE, RevisionFilter.NONE)))
                .isFalse();
        assertThat(isAmongPoints(range(1, SortOrder.NONE, SortTarget.KEY, new RevisionFilter(5, 0, 0, 0))))
                .isFalse();
    }

    @Test
    void aListThatWaitsForOtherListsDoesNotExpire() {
        List<Outcome> answers = new ArrayList<>();
        pending.register(new PendingRequests.Waiting(1, PendingRequests.Kind.READ, 0, answers::add));
        readers.read(List.of(new PendingRead(1, LIST)));

        pending.expire(100, waiting -> EtcdError.TIMEOUT);

        assertThat(answers).isEmpty();
        assertThat(pending.isWaiting(1)).isTrue();
    }

    @Test
    void nothingIsReadForACallThatIsOver() {
        pending.register(new PendingRequests.Waiting(1, PendingRequests.Kind.READ, 0, new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                throw new AssertionError("answered");
            }

            @Override
            public boolean isWanted() {
                return false;
            }
        }));

        readers.read(List.of(new PendingRead(1, LIST)));

        assertThat(lists.hasMessages()).isFalse();
        assertThat(pending.size()).isZero();
    }

    /** The caller may still hold the lane from the previous actor system. */
    @Test
    void aReplacementReaderIsWokenForEachItem() {
        ReaderQueue lane = lane(points);
        lane.add(new ReadWork.Hash(1));
        lane.servedBy(lists.getRef());
        lane.add(new ReadWork.Hash(2));

        assertThat(lists.getAllReceived()).containsExactly(Reader.Next.INSTANCE, Reader.Next.INSTANCE);
    }

    private static Request range(long limit, SortOrder order, SortTarget target, RevisionFilter filter) {
        return new Request.Range(ALL, 0, true, new RangeOptions(limit, order, target, false, false, filter));
    }

    private boolean isAmongPoints(Request request) {
        pending.register(new PendingRequests.Waiting(1, PendingRequests.Kind.READ, 0, outcome -> {}));
        readers.read(List.of(new PendingRead(1, request)));
        boolean isPoint = points.hasMessages();
        assertThat(lists.hasMessages()).isNotEqualTo(isPoint);
        points.getAllReceived();
        lists.getAllReceived();
        return isPoint;
    }
}
