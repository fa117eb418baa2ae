package dev.akkad.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class ProbedLinkTest {
    private static final long SECOND = 1_000_000_000;

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(ProbedLink.class);

    private final ProbedLink link = new ProbedLink(2);

    @Test
    void anAnswerCountsAfterLaterProbesHaveLeftAndOnlyOnce() {
        for (int i = 0; i < 4; i++) {
            link.sent(i * SECOND);
        }
        assertThat(link.isSilent()).isTrue();

        assertThat(link.answered(new PeerProbe.Echoed(2, 0, 4 * SECOND, 0), 0)).isTrue();
        assertThat(link.answered(new PeerProbe.Echoed(2, 0, 5 * SECOND, 0), 0)).isFalse();
        assertThat(link.isSilent()).isFalse();
        assertThat(link.roundTripNanos()).isEqualTo(SECOND / 2);
    }

    @Test
    void aSilentPeerIsLoggedOnceInThirtyProbes() {
        for (int i = 0; i < 59; i++) {
            link.sent(i * SECOND);
        }

        assertThat(lines.all())
                .singleElement()
                .asString()
                .startsWith("prober detected unhealthy status")
                .contains("remote-peer-id=\"2\"");
    }

    @Test
    void aClockDriftAboveOneSecondIsLogged() {
        probeThirtyTimes(1000);
        assertThat(lines.all()).isEmpty();

        probeThirtyTimes(1001);
        assertThat(lines.all()).singleElement().asString().startsWith("prober found high clock drift");
    }

    private void probeThirtyTimes(long driftMillis) {
        long wallMillis = 1_000_000;
        for (int i = 0; i < 30; i++) {
            link.sent(i * SECOND);
            link.answered(new PeerProbe.Echoed(2, i * SECOND, i * SECOND, wallMillis + driftMillis), wallMillis);
        }
    }
}
