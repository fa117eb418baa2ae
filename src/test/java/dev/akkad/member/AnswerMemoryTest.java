package dev.akkad.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.heap.Budget;
import dev.akkad.heap.HeapPlan;
import dev.akkad.heap.HeapPool;
import dev.akkad.heap.Holding;
import dev.akkad.heap.TestCall;
import org.junit.jupiter.api.Test;

final class AnswerMemoryTest {
    private static final int MEBIBYTE = 1 << 20;

    private final HeapPool heap = new HeapPool(HeapPlan.UNLIMITED);
    private final AnswerMemory memory = new AnswerMemory(heap);
    private final Holding call = TestCall.on(heap.connect("client", "client:1")).holding;

    @Test
    void nothingIsTakenBeyondTheLimit() {
        memory.bytesMax(10);

        assertThat(memory.take(call, 6)).isTrue();
        assertThat(memory.take(call, 5)).isFalse();
        assertThat(memory.take(call, 4)).isTrue();
        assertThat(memory.isFull()).isTrue();
        call.add(Budget.RESPONSES, -6);
        assertThat(memory.isFull()).isFalse();
        assertThat(memory.heldBytes()).isEqualTo(4);
        assertThat(memory.take(call, Long.MAX_VALUE)).isFalse();
    }

    @Test
    void existingMemoryCountsEvenAboveTheLimit() {
        memory.bytesMax(10);

        call.add(Budget.RESPONSES, 25);

        assertThat(memory.heldBytes()).isEqualTo(25);
        assertThat(memory.take(call, 1)).isFalse();
        call.add(Budget.RESPONSES, -25);
        assertThat(memory.take(call, 1)).isTrue();
    }

    @Test
    void aLoanTakesNothingForASmallAnswer() {
        memory.bytesMax(0);
        AnswerMemory.Loan loan = memory.loan();

        assertThat(loan.take(AnswerMemory.SMALL_BYTES)).isTrue();
        assertThat(loan.take(1)).isFalse();
        loan.giveBack();
        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void loansShareTheLimitAndGiveBackAllTheyTook() {
        memory.bytesMax(3 * MEBIBYTE);
        AnswerMemory.Loan first = memory.loan();
        AnswerMemory.Loan second = memory.loan();
        for (int i = 0; i < 2 * MEBIBYTE; i += 1024) {
            assertThat(first.take(1024)).isTrue();
        }
        assertThat(memory.heldBytes()).isBetween(2L * MEBIBYTE - AnswerMemory.SMALL_BYTES, 3L * MEBIBYTE);

        assertThat(second.take(2 * MEBIBYTE)).isFalse();
        first.giveBack();
        assertThat(memory.heldBytes()).isZero();
        assertThat(second.take(2 * MEBIBYTE)).isTrue();
        second.giveBack();
        assertThat(memory.heldBytes()).isZero();
    }
}
