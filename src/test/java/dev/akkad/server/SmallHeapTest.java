package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SmallHeapTest {
    private long used;
    private long alive;
    private final SmallHeap heap = new SmallHeap(() -> used, () -> used = alive);

    /** The MiB in use after a check. */
    private long check(long usedMebibytes, long aliveMebibytes) {
        used = usedMebibytes << 20;
        alive = aliveMebibytes << 20;
        heap.check();
        return used >> 20;
    }

    @Test
    void collectsOnlyWhenThereMayBeMuchGarbage() {
        assertThat(check(31, 12)).isEqualTo(31);
        assertThat(check(32, 12)).isEqualTo(12);
        assertThat(check(60, 50)).isEqualTo(50);
        assertThat(check(74, 50)).isEqualTo(74);
        assertThat(check(75, 50)).isEqualTo(50);
    }

    @Test
    void waitsWhileTheHeapGrowsFast() {
        assertThat(check(70, 12)).isEqualTo(70);
        assertThat(check(80, 12)).isEqualTo(12);
        assertThat(check(61, 12)).isEqualTo(61);
    }

    @Test
    void leavesALargeHeapToTheCollector() {
        assertThat(check(70, 12)).isEqualTo(70);
        assertThat(check(97, 12)).isEqualTo(97);
    }
}
