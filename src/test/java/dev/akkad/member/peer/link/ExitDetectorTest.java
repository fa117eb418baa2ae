package dev.akkad.member.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ExitDetectorTest implements ExitDetector.Prober {
    private static final long PEER = 2;

    private final Queue<Consumer<Boolean>> probes = new ArrayDeque<>();
    private final List<Boolean> reports = new ArrayList<>();

    @Override
    public void probe(long peer, long delayMillis, Consumer<Boolean> isRefused) {
        probes.add(isRefused);
    }

    @Override
    public void suspect(long peer, boolean isSuspected) {
        reports.add(isSuspected);
    }

    private ExitDetector closeTwoConnections(boolean isOn) {
        ExitDetector detector = new ExitDetector(PeerLinks.Timing.of(1000).withFastFailover(isOn), this);
        detector.onOpened(PEER);
        detector.onOpened(PEER);
        detector.onClosed(PEER);
        assertThat(probes).isEmpty();
        detector.onClosed(PEER);
        return detector;
    }

    @Test
    void aListenerThatClosesLastIsProbedAgainUntilItReturns() {
        closeTwoConnections(true);
        List.of(false, false, false, false, true, false)
                .forEach(isRefused -> probes.remove().accept(isRefused));

        assertThat(reports).containsExactly(false, false, false, false, true, false);
        assertThat(probes).isEmpty();
    }

    @Test
    void aNewConnectionOutweighsARefusalThatIsOnItsWay() {
        closeTwoConnections(true).onOpened(PEER);
        probes.remove().accept(true);

        assertThat(reports).containsExactly(false);
        assertThat(probes).isEmpty();
    }

    @Test
    void probesAreBounded() {
        closeTwoConnections(true);
        for (int i = 0; i < 1000 / ExitDetector.INTERVAL_MILLIS; i++) {
            probes.remove().accept(true);
        }

        assertThat(probes).isEmpty();
    }

    @Test
    void theFlagTurnsItOff() {
        closeTwoConnections(false);

        assertThat(probes).isEmpty();
    }
}
