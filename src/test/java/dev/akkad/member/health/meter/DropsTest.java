package dev.akkad.member.health.meter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import dev.akkad.member.health.meter.Drops.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class DropsTest {
    @RegisterExtension
    final LoggedLines lines = new LoggedLines(Drops.class);

    private final Drops drops = new Drops();

    @Test
    void everyDropIsCountedAndEachReasonLoggedOnceInAPeriod() {
        drops.add(Reason.INCOMPLETE, 0xa, 0, 0);
        for (long now = 0; now <= Drops.LOG_PERIOD_MILLIS; now += Drops.LOG_PERIOD_MILLIS / 10) {
            drops.add(Reason.QUEUE_FULL, 0xa, 2, now);
        }
        drops.add(Reason.TOO_LARGE, 0xb, 1, Drops.LOG_PERIOD_MILLIS);

        assertThat(drops.all())
                .containsEntry("queue_full", 22L)
                .containsEntry("too_large", 1L)
                .containsEntry("incomplete", 0L);
        assertThat(lines.all())
                .satisfiesExactly(
                        line -> assertThat(line).contains("queue_full", "total=\"2\""),
                        line -> assertThat(line).contains("queue_full", "total=\"22\""),
                        line -> assertThat(line).contains("too_large", "remote-peer-id=\"b\""));
    }
}
