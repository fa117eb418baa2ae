package dev.akkad.member.health.meter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LatenciesTest {
    @Test
    void percentilesAreOfTheCallsSinceTheEarlierCounts() {
        Distribution calls = Latencies.distribution();
        calls.add(TimeUnit.SECONDS.toNanos(5), 1000);
        Latencies before = Latencies.of(calls);
        assertThat(before.percentileMicros(50, before)).isZero();

        calls.add(TimeUnit.MICROSECONDS.toNanos(400), 98);
        calls.add(TimeUnit.MILLISECONDS.toNanos(100), 2);

        assertThat(Latencies.of(calls).percentileMicros(50, before)).isBetween(256L, 512L);
        assertThat(Latencies.of(calls).percentileMicros(99, before)).isBetween(65_000L, 132_000L);
    }
}
