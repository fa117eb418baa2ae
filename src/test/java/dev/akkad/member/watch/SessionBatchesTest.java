package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream that wants batches, just after its first event. */
final class SessionBatchesTest {
    private final SessionRig rig = new SessionRig();

    @BeforeEach
    void watch() {
        rig.wantsBatches = true;
        rig.credit(1_000).tell(SessionRig.create("a", "", 0)).take();
        rig.world.put("a", "");
        assertThat(batches()).containsExactly(1);
    }

    private List<Integer> batches() {
        return rig.take().stream().map(response -> response.events().size()).toList();
    }

    @Test
    void laterEventsDoNotWakeTheSessionBeforeItsTimer() {
        IntStream.range(0, 50).forEach(i -> rig.world.put("a", ""));
        assertThat(rig.toSession).isEmpty();

        rig.tell(SessionCommand.RetryDue.INSTANCE);

        assertThat(batches()).containsExactly(50);
        assertThat(rig.retries).isEqualTo(2);
    }

    @Test
    void anIdleStreamHasNoTimerAndNoDelay() {
        rig.tell(SessionCommand.RetryDue.INSTANCE);
        assertThat(rig.retries).isOne();

        rig.world.put("a", "");

        assertThat(batches()).containsExactly(1);
    }

    @Test
    void eachFullBatchIsSentAtOnce() {
        for (int i = 0; i < 2; i++) {
            rig.world.put("a", "x".repeat((int) HubSessions.HELD_BYTES_MAX));

            assertThat(batches()).containsExactly(1);
        }
    }

    @Test
    void aCompactionLosesNoHeldEvent() {
        IntStream.range(0, 3).forEach(i -> rig.world.put("a", ""));

        rig.world.compact(rig.world.applied);

        assertThat(batches()).containsExactly(3);
    }

    @Test
    void aRestartReplacesTheLostTimer() {
        rig.world.put("a", "");

        rig.kill();

        assertThat(batches()).containsExactly(1);
    }
}
