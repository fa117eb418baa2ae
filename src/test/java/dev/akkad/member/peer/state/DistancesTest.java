package dev.akkad.member.peer.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DistancesTest {
    private static final long MILLI = 1_000_000;

    private final Distances distances = new Distances();

    private void ping(long peer, long nanos, int times) {
        for (int i = 0; i < times; i++) {
            distances.measured(peer, nanos);
        }
    }

    @Test
    void theFirstPingsProveNoDistance() {
        ping(2, 50 * MILLI, 4);

        assertThat(distances.nanosTo(2)).isZero();
    }

    @Test
    void oneQuickPingCountsForHalfAMinute() {
        ping(2, MILLI / 10, 1);
        ping(2, 50 * MILLI, 29);
        assertThat(distances.nanosTo(2)).isEqualTo(MILLI / 10);

        ping(2, 50 * MILLI, 1);
        assertThat(distances.nanosTo(2)).isEqualTo(50 * MILLI);
    }

    @Test
    void theMajorityIsAsFarAsItsFarthestMember() {
        ping(2, MILLI / 10, 5);
        ping(3, 20 * MILLI, 5);
        ping(4, 80 * MILLI, 5);

        distances.findMajority(List.of(4L, 3L, 2L), 1);
        assertThat(distances.isMajorityDistant()).isFalse();

        distances.findMajority(List.of(4L, 3L, 2L), 2);
        assertThat(distances.majorityNanos()).isEqualTo(20 * MILLI);

        distances.findMajority(List.of(4L), 2);
        assertThat(distances.majorityNanos()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"20, 10000, true", "20, 11000, false", "20, 0, false", "6, 200, true", "5, 200, false"})
    void aPeerIsMuchNearerAtHalfTheDistanceAndFiveMillisecondsLess(long ownMillis, long theirMicros, boolean isNearer) {
        ping(2, ownMillis * MILLI, 5);
        distances.findMajority(List.of(2L), 1);

        distances.told(2, theirMicros);

        assertThat(distances.isMuchNearerToMajority(2)).isEqualTo(isNearer);
    }
}
