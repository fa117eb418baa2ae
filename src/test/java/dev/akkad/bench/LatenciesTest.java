package dev.akkad.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LatenciesTest {
    @Test
    void quantilesOfAnyMagnitudeAreRoundedUpByAThousandthAtMost() {
        Random random = new Random(1);
        long[] sorted = LongStream.generate(() -> random.nextLong() >>> random.nextInt(1, Long.SIZE))
                .limit(1_000)
                .sorted()
                .toArray();
        Latencies all = new Latencies();
        Latencies others = new Latencies();
        for (long nanos : sorted) {
            (random.nextBoolean() ? all : others).add(nanos);
        }

        all.addAll(others.copy());

        assertThat(all.count()).isEqualTo(sorted.length);
        for (int rank = 1; rank <= sorted.length; rank++) {
            long exact = sorted[rank - 1];
            assertThat(all.atPerMille(rank) - exact).isBetween(0L, exact / 1_000);
        }
    }
}
