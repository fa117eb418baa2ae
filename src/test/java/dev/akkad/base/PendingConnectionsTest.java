package dev.akkad.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which connection is closed when too many are unidentified. */
final class PendingConnectionsTest {
    private static final long GRACE = 100;

    private final PendingConnections<String> crowd =
            new PendingConnections<>(new PendingConnections.Limits(2, 4, GRACE));
    private long now = -5;

    @Test
    void aConnectionPastItsGracePeriodIsEvicted() {
        assertThat(crowd.add("a", now)).isEmpty();
        assertThat(crowd.add("b", now)).isEmpty();
        now += GRACE - 1;
        assertThat(crowd.add("c", now)).as("two wait, and neither had its time").isEmpty();

        now++;

        assertThat(crowd.add("d", now)).contains("a");
        assertThat(crowd.add("e", now)).contains("b");
        assertThat(crowd.add("f", now)).as("three wait, and none had its time").isEmpty();
    }

    @Test
    void aboveTheMaximumTheOldestIsEvictedAtOnce() {
        List.of("a", "b", "c", "d")
                .forEach(name -> assertThat(crowd.add(name, now)).isEmpty());

        assertThat(crowd.add("e", now)).contains("a");
    }

    @Test
    void anIdentifiedConnectionIsNotEvicted() {
        crowd.add("a", now);
        crowd.add("b", now);
        crowd.add("c", now);
        crowd.remove("a");

        assertThat(crowd.add("d", now + GRACE)).contains("b");
    }

    @Test
    void onlyOverdueConnectionsAreClosed() {
        crowd.add("a", now);
        crowd.add("b", now + 1);

        assertThat(crowd.removeLate(GRACE, now + GRACE)).containsExactly("a");

        assertThat(crowd.isEmpty()).isFalse();
        assertThat(crowd.removeLate(GRACE, now + GRACE + 1)).containsExactly("b");
        assertThat(crowd.isEmpty()).isTrue();
    }
}
