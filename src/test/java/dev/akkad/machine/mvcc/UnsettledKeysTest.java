package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class UnsettledKeysTest {
    private final UnsettledKeys unsettled = new UnsettledKeys();

    private int add() {
        return unsettled.add(KeyHistory.createdAt(Bytes.utf8("k"), new Revision(2, 0)));
    }

    @Test
    void theLowestFreeHandleIsUsedFirst() {
        IntStream.range(0, 5_000).forEach(i -> add());
        unsettled.remove(7);
        unsettled.remove(3_000);

        assertThat(new int[] {add(), add(), add()}).containsExactly(7, 3_000, 5_000);
    }

    @Test
    void itShrinksAfterABurstAndTakesAnyHandleOfALateReader() {
        add();
        int small = unsettled.end();
        IntStream.range(1, 5_000).forEach(i -> add());

        IntStream.range(1, 5_000).forEach(unsettled::remove);

        assertThat(unsettled.end()).isEqualTo(small);
        assertThat(unsettled.get(0)).isNotNull();
        assertThat(IntStream.of(Integer.MIN_VALUE, -1, 1, 4_999, Integer.MAX_VALUE)
                        .mapToObj(unsettled::get))
                .containsOnlyNulls();
    }
}
