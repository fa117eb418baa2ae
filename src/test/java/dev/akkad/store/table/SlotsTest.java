package dev.akkad.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.mvcc.Revision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SlotsTest {
    private static final int RECORDS = 300;
    private static final int BLOCK_BYTES = 100;

    private final Slots slots = new Slots();

    @ParameterizedTest
    @ValueSource(longs = {1, (1L << 31) - 100, (1L << 32) - 100, (1L << 33) - 100, Long.MAX_VALUE - RECORDS})
    void recordsAreFoundAtAnyRevision(long firstMain) {
        for (int i = 0; i < RECORDS; i++) {
            slots.add(firstMain + i, i, i % 3 == 0, -i, BLOCK_BYTES);
        }
        slots.trim();

        Slots fork = slots.fork();
        for (int i = 0; i < RECORDS; i++) {
            assertThat(fork.ceiling(new Revision(firstMain + i, 0))).isEqualTo(i);
            assertThat(fork.revision(i)).isEqualTo(new Revision(firstMain + i, i));
            assertThat(fork.isTombstone(i)).isEqualTo(i % 3 == 0);
            assertThat(fork.checksum(i)).isEqualTo(-i);
            assertThat(fork.begin(i)).isEqualTo(i * BLOCK_BYTES);
        }
    }

    @Test
    void anAbandonedForkLeavesNoTrace() {
        slots.add(2, 0, false, 2, BLOCK_BYTES);
        slots.fork().add(1L << 40, 7, true, 40, BLOCK_BYTES);

        Slots next = slots.fork();
        next.add(3, 0, false, 3, BLOCK_BYTES);

        assertThat(next.revision(1)).isEqualTo(new Revision(3, 0));
        assertThat(next.isTombstone(1)).isFalse();
        assertThat(next.checksum(1)).isEqualTo(3);
    }
}
