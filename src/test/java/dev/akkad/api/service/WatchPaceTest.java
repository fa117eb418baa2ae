package dev.akkad.api.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WatchPaceTest {
    private final WatchPace pace = new WatchPace();

    static WatchResponse response(long... revisions) {
        KeyValue kv = new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.EMPTY, 0);
        List<WatchEvent> events = LongStream.of(revisions)
                .mapToObj(main -> new WatchEvent(new Event(Event.Type.PUT, kv, new Revision(main, 0)), null))
                .toList();
        return new WatchResponse(0, 100, events.isEmpty(), false, 0, "", false, events);
    }

    private int pauses(int times, WatchResponse response, int credit) {
        int pauses = 0;
        for (int i = 0; i < times; i++) {
            pace.onSent(response, credit);
            pauses += pace.takePause() ? 1 : 0;
        }
        return pauses;
    }

    @Test
    void onlyShortBatchesCauseAPause() {
        assertThat(pauses(1_000, response(2), 1)).isZero();
        assertThat(pauses(1_000, response(2, 2), 1)).isZero();
        assertThat(pauses(1_000, response(2, 3), WatchPace.SHORT_CREDIT_MAX + 1))
                .isZero();
        assertThat(pauses(1_000, response(LongStream.range(2, 100).toArray()), 1))
                .isZero();
        assertThat(pauses(WatchPace.ROUND_MIN, response(2, 3), 1)).isOne();
    }

    @Test
    void aLongBatchOrARoundOfSingleRevisionsEndsThePacing() {
        pauses(1, response(2, 3), 1);
        pauses(WatchPace.ROUND_MIN - 1, response(2), 1);
        assertThat(pace.isPacing()).isTrue();
        pauses(1, response(2), 1);
        assertThat(pace.isPacing()).isFalse();

        pauses(1, response(2, 3), 1);
        pauses(1, response(2, 3), WatchPace.SHORT_CREDIT_MAX + 1);
        assertThat(pace.isPacing()).isFalse();
    }

    @Test
    void aCompactedWatcherThatIsThenCancelledLeavesOnce() {
        pauses(1_000, response(), 1);
        pauses(500, new WatchResponse(0, 0, false, true, 50, "", false, List.of()), 1);
        pauses(500, new WatchResponse(0, 100, false, true, 0, "", false, List.of()), 1);

        assertThat(pauses(1_000, response(2, 3), 1)).isEqualTo(2);
    }

    private List<Long> pauseMillis(int rounds, int watchers) {
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            assertThat(pauses(Math.max(watchers, WatchPace.ROUND_MIN), response(2, 3), 1))
                    .isOne();
            millis.add(pace.pauseMillis());
        }
        return millis;
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "100, 50", "1000, 100"})
    void pausesGrowWithTheWatchersExceptThoseThatLetTheClientKeepUp(int watchers, long millis) {
        pauses(watchers, response(), 1);

        assertThat(pauseMillis(7, watchers)).containsExactly(10L, millis, millis, millis, millis, 10L, millis);
    }

    @Test
    void aStreamThatHasCaughtUpBeginsAnew() {
        pauses(100, response(), 1);
        assertThat(pauseMillis(2, 100)).containsExactly(10L, 50L);
        pauses(99, response(2, 3), 1);

        pauses(100, response(2), 1);

        assertThat(pauses(1, response(2, 3), 1)).isZero();
        assertThat(pauses(99, response(2, 3), 1)).isOne();
        assertThat(pace.pauseMillis()).isEqualTo(10);
    }

    @Test
    void aRoundHasABatchForEachWatcher() {
        assertThat(pauses(500, response(), 1)).isZero();

        assertThat(pauses(1_000, response(2, 3), 1)).isEqualTo(2);
    }
}
