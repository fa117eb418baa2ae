package dev.akkad.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.wire.GrpcCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LaneTest {
    private final Lane lane = new Lane(1);
    private final ArrayDeque<Pace.Task> alarms = new ArrayDeque<>();
    private final List<Long> sent = new ArrayList<>();
    private final LoadClient client = new LoadClient() {
        @Override
        public boolean canSend() {
            return true;
        }

        @Override
        public void send(long startNanos) {
            sent.add(startNanos);
        }
    };

    /** One request each 100 ns. */
    private void pace(int place, int lanes) {
        lane.pace(new Pace(0, 1e7, place, lanes, (delayNanos, task) -> alarms.add(task)));
    }

    @Test
    void aStallIsChargedToEveryRequestThatWasDueDuringIt() {
        pace(0, 1);
        lane.begin(1, 0, 300, -1);

        lane.next(client, 0);
        for (int i = 0; i < 3; i++) {
            lane.succeeded(sent.get(i), 1_000);
            lane.next(client, 1_000);
        }

        assertThat(sent).containsExactly(0L, 100L, 200L);
        assertThat(lane.tally().latencies().count()).isEqualTo(3);
        assertThat(lane.tally().latencies().mean()).isEqualTo(900);
        assertThat(lane.tally().unsent()).isZero();
        assertThat(lane.idle()).isDone();
    }

    @Test
    void aFreeClientWaitsForItsLanesTurn() {
        pace(1, 2);
        lane.begin(2, 0, 1_000, -1);

        lane.next(client, 0);
        lane.next(client, 0);
        assertThat(sent).isEmpty();
        assertThat(alarms).hasSize(1);
        alarms.remove().run(130);
        alarms.remove().run(300);

        assertThat(sent).containsExactly(100L, 300L);
    }

    @Test
    void requestsThatWereDueAndNeverSentAreCounted() {
        pace(0, 1);
        lane.begin(1, 0, 450, -1);

        lane.next(client, 0);

        assertThat(lane.tally().active()).isEqualTo(1);
        assertThat(lane.tally().unsent()).isEqualTo(4);
    }

    @Test
    void aTimedRunCountsRequestsThatEndWithinIt() {
        lane.begin(1, 100, 200, -1);

        lane.succeeded(50, 99);
        lane.succeeded(50, 100);
        lane.succeeded(150, 199);
        lane.succeeded(150, 200);

        Lane.Tally tally = lane.tally();
        assertThat(tally.latencies().count()).isEqualTo(2);
        assertThat(tally.latencies().atPerMille(1)).isEqualTo(49);
        assertThat(tally.latencies().max()).isEqualTo(50);
        assertThat(tally.ended()).isEqualTo(4);
        assertThat(lane.mayBegin(199)).isTrue();
        assertThat(lane.mayBegin(200)).isFalse();
    }

    @Test
    void aFixedTotalCountsRequestsThatBeginAfterTheWarmUp() {
        lane.begin(1, 100, 100, 2);

        assertThat(lane.mayBegin(99)).as("warm-up").isTrue();
        lane.succeeded(99, 150);
        assertThat(lane.mayBegin(150)).isTrue();
        lane.succeeded(150, 170);
        assertThat(lane.mayBegin(170)).isTrue();
        lane.succeeded(170, 200);

        assertThat(lane.mayBegin(200)).isFalse();
        assertThat(lane.tally().latencies().count()).isEqualTo(2);
        assertThat(lane.tally().lastNanos()).isEqualTo(200);
    }

    @Test
    void errorsAreCountedByStatusAndKeepTheFirstMessage() {
        lane.begin(1, 100, 200, -1);

        lane.ended(0, 1, GrpcCode.UNAVAILABLE, "no leader");
        lane.ended(0, 2, GrpcCode.UNAVAILABLE, "still none");
        lane.ended(0, 3, GrpcCode.NOT_FOUND, "gone");

        assertThat(lane.tally().errors())
                .containsEntry(GrpcCode.UNAVAILABLE.number(), new ErrorCount(2, "no leader"))
                .containsEntry(GrpcCode.NOT_FOUND.number(), new ErrorCount(1, "gone"));
        assertThat(lane.tally().latencies().count()).isZero();
    }

    @Test
    void itIsIdleOnceAllClientsHaveStopped() {
        lane.begin(2, 100, 200, -1);

        lane.stopped();
        assertThat(lane.idle()).isNotDone();
        assertThat(lane.tally().active()).isEqualTo(1);
        lane.stopped();
        assertThat(lane.idle()).isDone();
    }

    @Test
    void withoutClientsItIsIdleAtOnce() {
        lane.begin(0, 100, 200, 0);

        assertThat(lane.idle()).isDone();
    }
}
