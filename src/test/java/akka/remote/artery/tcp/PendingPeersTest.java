package akka.remote.artery.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which connection is closed when too many are unidentified. */
final class PendingPeersTest {
    private final List<Integer> gone = new ArrayList<>();
    private final List<Runnable> added = new ArrayList<>();
    private long now = -5;
    private final PendingPeers strangers = new PendingPeers(() -> now);

    private void add(int count) {
        for (int i = 0; i < count; i++) {
            int number = added.size();
            added.add(() -> gone.add(number));
            strangers.add(added.get(number));
        }
    }

    @Test
    void noConnectionIsClosedWithinTheGracePeriod() {
        add(PendingPeers.HARD_LIMIT);
        assertThat(gone).isEmpty();

        now += PendingPeers.GRACE.toNanos() - 1;
        add(1);
        assertThat(gone).containsExactly(0);
    }

    @Test
    void aConnectionPastItsGracePeriodIsEvicted() {
        add(PendingPeers.SOFT_LIMIT);
        now += PendingPeers.GRACE.toNanos() - 1;
        add(1);
        assertThat(gone).isEmpty();

        now++;
        add(2);

        assertThat(gone).containsExactly(0, 1);
    }

    @Test
    void anIdentifiedConnectionIsNotEvicted() {
        add(PendingPeers.SOFT_LIMIT);
        strangers.remove(added.get(0));
        now += PendingPeers.GRACE.toNanos();

        add(3);

        assertThat(gone).containsExactly(1, 2);
    }
}
