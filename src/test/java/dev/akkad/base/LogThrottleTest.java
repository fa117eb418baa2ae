package dev.akkad.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LogThrottleTest {
    private final LogThrottle throttle = LogThrottle.perSecond(2);

    private long admittedOfFive(Object key, long nowMillis) {
        return IntStream.range(0, 5)
                .filter(line -> throttle.admits(key, nowMillis))
                .count();
    }

    @Test
    void eachKeyHasItsOwnLimitAndPeriod() {
        assertThat(admittedOfFive("a", 0)).isEqualTo(2);
        assertThat(admittedOfFive("b", 500)).isEqualTo(2);
        assertThat(admittedOfFive("a", 999)).isZero();
        assertThat(admittedOfFive("a", 1000)).isEqualTo(2);
        assertThat(admittedOfFive("b", 1000)).isZero();
    }

    @Test
    void suppressedLinesAreReportedOnceWhenTheirPeriodIsOver() {
        assertThat(admittedOfFive("a", 0)).isEqualTo(2);
        assertThat(throttle.admits("b", 0)).isTrue();
        List<String> reports = new ArrayList<>();

        for (long now : new long[] {999, 1000, 1001}) {
            throttle.endPeriods(now, (key, lines) -> reports.add(lines + " of " + key + " at " + now));
        }

        assertThat(reports).containsExactly("3 of a at 1000");
    }

    @Test
    void aResetOrAClockThatIsSetBackEndsThePeriod() {
        assertThat(admittedOfFive("a", 5000)).isEqualTo(2);
        assertThat(admittedOfFive("a", 0)).isEqualTo(2);
        throttle.reset();
        assertThat(admittedOfFive("a", 0)).isEqualTo(2);
    }

    @Test
    void keysBeyondTheBoundAreNotLimited() {
        for (int key = 0; key < LogThrottle.KEYS_MAX; key++) {
            assertThat(admittedOfFive(key, 0)).isEqualTo(2);
        }

        assertThat(admittedOfFive("further", 0)).isEqualTo(5);
        assertThat(admittedOfFive(0, 0)).isZero();
    }
}
