package dev.akkad.server.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Allocations;
import dev.akkad.server.config.TracingSettings;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OtlpTracerTest {
    private static final int CALLS = 100_000;

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "10000, 900, 1100", "1000000, 100000, 100000"})
    void theRateIsPerMillion(int rate, long least, long most) {
        assertThat(sampled(rate)).isBetween(least, most);
    }

    @Test
    void anUnsampledCallAllocatesNothing() {
        assertThat(Allocations.of(() -> sampled(0))).isLessThan(CALLS);
    }

    private static long sampled(int rate) {
        RandomGenerator random = new SplittableRandom(1);
        return IntStream.range(0, CALLS)
                .filter(call -> OtlpTracer.sample(name -> null, rate, random) != null)
                .count();
    }

    /** Without a span, nothing is resolved or dialled. */
    @ParameterizedTest
    @ValueSource(strings = {"otel_collector.invalid:4317", "[::1]:9"})
    void theExporterTakesWhatTheSettingsAccept(String address) {
        OtlpTracer tracer = new OtlpTracer(new TracingSettings(address, "etcd", "", 0), "m1");

        assertThat(tracer.shutdown()).succeedsWithin(Duration.ofMinutes(1));
    }
}
