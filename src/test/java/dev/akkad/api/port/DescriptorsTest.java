package dev.akkad.api.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DescriptorsTest {
    private static final int CLIENT_PORT = 1;
    private static final int METRICS_PORT = 2;

    private long open = 60;
    private long now;
    private int counts;

    @ParameterizedTest
    @CsvSource({"256, 85", "1024, 182", "65536, 2198"})
    void clientsLeaveTheReserveAndAreAdmittedAgainWhenSomeHaveGone(long limit, long reserve) {
        Descriptors descriptors = new Descriptors(
                () -> {
                    counts++;
                    return new Descriptors.Count(open, limit);
                },
                () -> now);
        descriptors.prefer(List.of(METRICS_PORT));

        while (descriptors.admits(CLIENT_PORT)) {
            open++;
        }

        assertThat(limit - open).isEqualTo(reserve);
        assertThat(descriptors.admits(CLIENT_PORT)).isFalse();
        assertThat(descriptors.admits(METRICS_PORT)).isTrue();
        assertThat(descriptors.refused()).isEqualTo(2);
        assertThat(counts).isLessThan(50);
        open--;
        now += TimeUnit.SECONDS.toNanos(1);
        assertThat(descriptors.admits(CLIENT_PORT)).isTrue();
    }
}
