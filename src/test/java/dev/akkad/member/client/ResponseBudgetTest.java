package dev.akkad.member.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.Holder;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.heap.TestCall;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ResponseBudgetTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final Request.Range GET =
            new Request.Range(KeyRange.single(Bytes.utf8("k")), 0, true, Request.RangeOptions.DEFAULT);

    private final HeapPool heap = new HeapPool(HeapPlan.UNLIMITED);
    private final Holder connection = heap.connect("client", "client:1");
    private final Reservation call = TestCall.on(connection).reservation;

    private long held() {
        return heap.heldBytes(Budget.RESPONSES);
    }

    private static Response got(int valueBytes) {
        KeyValue kv = new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.wrap(new byte[valueBytes]), 0);
        return new Response.Range(2, List.of(kv), false, 1);
    }

    private Reservation sharingCall() {
        TestCall owner = TestCall.on(connection);
        owner.sharesValues = true;
        return owner.reservation;
    }

    @Test
    void onlyALargeResponseToAReadIsRefused() {
        heap.limitResponses(0);

        assertThat(ResponseBudget.charge(got(20_000), call, true)).isNull();
        assertThat(held()).isZero();
        assertThat(ResponseBudget.charge(got(10_000), call, true)).isNotNull();
        assertThat(ResponseBudget.charge(got(20_000), call, false)).isNotNull();
        assertThat(held()).isGreaterThan(30_000);
    }

    @Test
    void listsOfNamesAndLeasesAreChargedLikeKeys() {
        Response names = new Response.Names(1, List.of("n".repeat(MEBIBYTE)));
        Response leases = new Response.LeaseLeases(1, Collections.nCopies(100_000, 1L));
        heap.limitResponses(MEBIBYTE);

        assertThat(ResponseBudget.charge(names, call, true)).isNull();
        assertThat(ResponseBudget.charge(leases, call, true)).isNull();
    }

    @Test
    void callersOfOneValuePayForItOnceUntilTheLastHasEnded() {
        heap.limitResponses(2 * MEBIBYTE);
        Response value = got(MEBIBYTE);
        List<Reservation> callers =
                Stream.generate(this::sharingCall).limit(500).toList();
        List<ResponseBudget> charged = callers.stream()
                .map(caller -> Objects.requireNonNull(ResponseBudget.charge(value, caller, true)))
                .toList();

        callers.forEach(Reservation::close);
        charged.subList(0, 499).forEach(ResponseBudget::giveBack);

        assertThat(held()).isEqualTo(MEBIBYTE);
        assertThat(ResponseBudget.charge(value, call, true))
                .as("as text, which needs a copy")
                .isNull();
        assertThat(ResponseBudget.charge(got(MEBIBYTE + 1), sharingCall(), true))
                .as("another value")
                .isNull();

        charged.get(499).giveBack();

        assertThat(held()).isZero();
    }

    @Test
    void aValueCannotBeListedMoreOftenThanAMessageHolds() {
        Response value = got(MEBIBYTE);
        IntFunction<Response> txn = times -> new Response.Txn(2, true, Collections.nCopies(times, value));

        assertThat(ResponseBudget.charge(txn.apply(2500), sharingCall(), true)).isNull();
        assertThat(ResponseBudget.charge(txn.apply(1000), sharingCall(), true)).isNotNull();
    }

    @Test
    void aReaderTakesNothingForASmallResponse() {
        heap.limitResponses(0);
        ResponseBudget loading = ResponseBudget.forLoading(GET, call::keep);

        assertThat(loading.take(ResponseBudget.SMALL_BYTES)).isTrue();
        assertThat(loading.take(1)).isFalse();
        loading.giveBack();

        assertThat(held()).isZero();
    }

    @Test
    void readersShareTheLimitEvenIfTheirClientsLeave() {
        heap.limitResponses(3 * MEBIBYTE);
        ResponseBudget first = ResponseBudget.forLoading(GET, call::keep);
        ResponseBudget second = ResponseBudget.forLoading(GET, call::keep);

        for (int i = 0; i < 2 * MEBIBYTE; i += 1024) {
            assertThat(first.take(1024)).isTrue();
        }
        call.close();

        assertThat(held()).isBetween(2L * MEBIBYTE, 3L * MEBIBYTE);
        assertThat(second.take(2 * MEBIBYTE)).isFalse();
        first.giveBack();
        second.giveBack();
        assertThat(held()).isZero();
        assertThat(second.take(2 * MEBIBYTE)).isTrue();
        second.giveBack();
        assertThat(held()).isZero();
    }
}
