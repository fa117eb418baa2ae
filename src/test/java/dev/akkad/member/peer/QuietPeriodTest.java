package dev.akkad.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QuietPeriodTest {
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private long appliedIndex = 1_000_000;
    private int runs;

    @BeforeEach
    void deferATask() {
        new QuietPeriod(() -> appliedIndex, timers::add).thenRun(() -> runs++);
    }

    private void passInterval(int entries) {
        assertThat(runs).isZero();
        appliedIndex += entries;
        timers.remove().run();
    }

    @Test
    void runsAfterTheFirstIntervalWithFewWrites() {
        passInterval(QuietPeriod.ENTRIES_MAX + 1);
        passInterval(QuietPeriod.ENTRIES_MAX);

        assertThat(runs).isOne();
        assertThat(timers).isEmpty();
    }

    @Test
    void runsUnderSustainedLoadToo() {
        for (int i = 0; i < QuietPeriod.INTERVALS_MAX; i++) {
            passInterval(50_000);
        }

        assertThat(runs).isOne();
        assertThat(timers).isEmpty();
    }
}
