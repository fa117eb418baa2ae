package dev.akkad.bench.compare.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ProcessorTimeTest {
    private final ProcessorTime before = new ProcessorTime(1, Map.of("1", 600_000_000L, "2", 400_000_000L));

    @Test
    void oldAndNewThreadsCountToTheNanosecond() {
        var after = new ProcessorTime(1.01, Map.of("1", 600_000_100L, "2", 400_000_020L, "3", 3L));

        assertThat(after.secondsSince(before)).isEqualTo(123e-9);
    }

    @Test
    void theTimeOfAThreadThatHasEndedIsNotLost() {
        assertThat(new ProcessorTime(1.5, Map.of("1", 700_000_000L)).secondsSince(before))
                .isEqualTo(0.5);
    }

    @Test
    void withoutNanosecondsTicksCount() {
        assertThat(new ProcessorTime(0.01, Map.of()).secondsSince(new ProcessorTime(0, Map.of())))
                .isEqualTo(0.01);
    }
}
