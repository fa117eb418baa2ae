package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.Holder;
import dev.akkad.base.heap.TestCall;
import dev.akkad.machine.request.EtcdError;
import org.junit.jupiter.api.Test;

final class RequestMemoryTest {
    private static final int MIB = 1 << 20;

    /** Its large requests may take 10 MiB together. */
    private final HeapPool heap = new HeapPool(new HeapPlan(72 * MIB));

    private final Holder connection = heap.connect("client", "client:1");
    private final RequestMemory first = new RequestMemory(TestCall.on(connection).reservation, CallPolicy.PUT);
    private final RequestMemory second = new RequestMemory(TestCall.on(connection).reservation, CallPolicy.PUT);

    @Test
    void theRequestThatIsRefusedMakesRoomForTheOther() {
        assertThat(first.growTo(5 * MIB)).isTrue();
        assertThat(second.growTo(5 * MIB)).isTrue();

        assertThat(first.growTo(6 * MIB)).isFalse();
        first.giveBack();

        assertThat(second.growTo(7 * MIB)).isTrue();
        assertThat(first.growTo(3 * MIB)).isTrue();
        assertThat(first.growTo(3 * MIB + 1)).isFalse();
    }

    @Test
    void aRequestThatIsAloneOrOfTheDefaultSizeAlwaysFits() {
        assertThat(first.growTo(11 * MIB)).isTrue();
        assertThat(second.growTo(ApiSettings.Limits.DEFAULT.messageBytesMax())).isTrue();
        assertThat(second.growTo(3 * MIB)).isFalse();

        first.giveBack();

        assertThat(second.growTo(11 * MIB)).isTrue();
    }

    @Test
    void aSmallRequestArrivesWhileLargerOnesAreRefused() {
        TestCall.fill(connection, Budget.ARRIVING, 1000);

        assertThat(first.growTo(60_000)).isFalse();
        assertThat(second.growTo(RequestMemory.SMALL_BYTES)).isTrue();
    }

    @Test
    void aSmallRequestIsRefusedWhenTheCallsHaveNoRoom() {
        TestCall.fill(connection, Budget.CALLS, 1000);

        assertThat(first.growTo(RequestMemory.SMALL_BYTES)).isFalse();
    }

    @Test
    void objectsArePaidForUntilTheyAreGivenBack() {
        assertThat(first.build(100_000)).isNull();
        assertThat(heap.heldBytes(Budget.CALLS)).isEqualTo(100_000);
        assertThat(second.build(15 * MIB)).isNull();
        assertThat(first.build(15 * MIB)).isEqualTo(EtcdError.TOO_MANY_REQUESTS);

        first.giveBack();
        second.giveBack();

        assertThat(Budget.ALL).allMatch(budget -> heap.heldBytes(budget) == 0);
        assertThat(first.build(30 * MIB)).as("even alone").isEqualTo(EtcdError.REQUEST_TOO_LARGE);
    }
}
