package dev.akkad.member.health.meter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DiskTimeTest {
    private static final long MILLI = 1_000_000;

    private final DiskTime disk = new DiskTime();
    private long now;
    private long busy;
    private int questions;

    private long write(long diskNanos, long busyNanos) {
        disk.begin(now);
        now += diskNanos + busyNanos;
        busy += busyNanos;
        return disk.end(now, () -> {
            questions++;
            return busy;
        });
    }

    @Test
    void quickWritesSeldomAskAndDoNotHideALaterPause() {
        for (int i = 0; i < 10_000; i++) {
            write(MILLI / 10, MILLI / 10);
        }

        assertThat(questions).isLessThan(200);
        assertThat(write(300 * MILLI, 0)).isBetween(290 * MILLI, 300 * MILLI);
    }

    @Test
    void aNewThreadCountsFromZeroAgain() {
        assertThat(write(10 * MILLI, 50 * MILLI)).isEqualTo(10 * MILLI);
        busy = 0;

        assertThat(write(10 * MILLI, 0)).isEqualTo(10 * MILLI);
        assertThat(disk.totalNanos()).isEqualTo(20 * MILLI);
    }

    @Test
    void aWriteOfTheRecoveryIsNotTimed() {
        assertThat(disk.end(50 * MILLI, () -> 0)).isZero();
    }
}
