package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.runtime.time.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TickCounterTest {
    private final ManualClock clock = new ManualClock();
    private final List<String> timers = new ArrayList<>();
    private final TickCounter counter = new TickCounter(
            clock, Duration.ofMillis(20), (first, later) -> timers.add(first.toMillis() + " then " + later.toMillis()));

    private void sleepFor(int ticks) {
        counter.fired();
        counter.wakeWithin(ticks);
        timers.clear();
    }

    @Test
    void anInputCollectsTheTicksBeforeItAndTheTimerTheRest() {
        sleepFor(25);

        clock.pass(50);
        assertThat(counter.passed()).isEqualTo(2);
        clock.pass(10);
        assertThat(counter.passed()).isEqualTo(1);
        clock.pass(440);
        assertThat(counter.fired()).isEqualTo(22);
    }

    @Test
    void aLongPauseCountsOnlyAsThePlannedSleep() {
        sleepFor(25);

        clock.pass(60_000);

        assertThat(counter.passed() + counter.passed() + counter.fired()).isEqualTo(25);
        assertThat(counter.passed()).isZero();
    }

    @Test
    void aSteadyRhythmLeavesTheTimerAlone() {
        sleepFor(5);

        for (int i = 0; i < 3; i++) {
            clock.pass(45);
            counter.wakeWithin(5 - counter.passed());
            clock.pass(55);
            assertThat(counter.fired()).isEqualTo(3);
            counter.wakeWithin(5);
        }

        assertThat(timers).isEmpty();
    }

    @Test
    void workShortensASleepButNothingLengthensIt() {
        sleepFor(25);
        clock.pass(45);
        assertThat(counter.passed()).isEqualTo(2);

        counter.wakeWithin(1);
        counter.wakeWithin(25);

        assertThat(timers).containsExactly("15 then 20");
        assertThat(counter.fired()).isEqualTo(1);
    }
}
