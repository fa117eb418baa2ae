package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.api.ManualLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DelayedWatchesTest {
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(DelayedWatches.CHECK_MILLIS);

    private final ManualLoop loop = new ManualLoop();
    private final DelayedWatches watches = new DelayedWatches(loop);
    private final List<Integer> started = new ArrayList<>();

    DelayedWatchesTest() {
        loop.isCrowded = true;
    }

    private DelayedWatches.Delay delay(int watch, long streamOpenedNanos) {
        return watches.delay(streamOpenedNanos, () -> started.add(watch)).orElseThrow();
    }

    private void pass(long nanos) {
        loop.pass(nanos);
        loop.turn();
    }

    @Test
    void onlyANewStreamInACrowdWaits() {
        assertThat(watches.delay(-DelayedWatches.STREAM_NANOS_MAX, () -> {})).isEmpty();

        loop.isCrowded = false;

        assertThat(watches.delay(0, () -> {})).isEmpty();
    }

    @Test
    void afterTheCrowdTheyStartAFewAtATime() {
        IntStream.range(0, DelayedWatches.STARTS_PER_TURN + 1).forEach(watch -> delay(watch, 0));
        pass(CHECK_NANOS);
        assertThat(started).isEmpty();

        loop.isCrowded = false;
        pass(CHECK_NANOS);
        assertThat(started).hasSize(DelayedWatches.STARTS_PER_TURN);
        pass(0);

        assertThat(started).hasSize(DelayedWatches.STARTS_PER_TURN + 1).isSorted();
        assertThat(loop.isIdle()).isTrue();
    }

    @Test
    void aCrowdThatNeverEndsDelaysAStreamForABoundedTime() {
        delay(1, 0);
        delay(2, -CHECK_NANOS);

        pass(DelayedWatches.STREAM_NANOS_MAX - CHECK_NANOS);
        assertThat(started).containsExactly(2);

        pass(CHECK_NANOS);
        assertThat(started).containsExactly(2, 1);
    }

    @Test
    void aWatchStartsOnceAndNotAfterItsStreamHasEnded() {
        delay(1, 0).startNow();
        delay(2, 0).cancel();

        pass(DelayedWatches.STREAM_NANOS_MAX);

        assertThat(started).containsExactly(1);
    }
}
