package dev.akkad.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LatenciesTest {
    @Test
    void theDeviationIsThatOfAllValues() {
        Latencies all = new Latencies();
        assertThat(all.deviation()).isZero();
        Latencies others = new Latencies();
        LongStream.of(2, 4, 4, 4).forEach(all::add);
        LongStream.of(5, 5, 7, 9).forEach(others::add);

        all.addAll(others);

        assertThat(all.deviation()).isEqualTo(2);
    }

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
