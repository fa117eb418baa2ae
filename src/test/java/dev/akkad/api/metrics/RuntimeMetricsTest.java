package dev.akkad.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class RuntimeMetricsTest {
    @RegisterExtension
    final LoggedLines lines = new LoggedLines(RuntimeMetrics.class);

    @Test
    void warnsFromFourFifthsOfTheDescriptorLimit() {
        RuntimeMetrics.warnOfDescriptors(799, 1000);
        RuntimeMetrics.warnOfDescriptors(800, 1000);

        assertThat(lines.all()).containsExactly("80% of file descriptors are used [used=\"800\", limit=\"1000\"]");
    }
}
