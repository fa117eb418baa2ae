package dev.akkad.member.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ProbedLinkTest {
    private static final long SECOND = 1_000_000_000;

    private final ProbedLink link = new ProbedLink(2);

    @Test
    void anAnswerCountsAfterLaterProbesHaveLeftAndOnlyOnce() {
        for (int i = 0; i < 4; i++) {
            link.sent(i * SECOND);
        }
        assertThat(link.isSilent()).isTrue();

        assertThat(link.answered(new PeerProbe.Echoed(2, 0, 0), 4 * SECOND, 0)).isTrue();
        assertThat(link.answered(new PeerProbe.Echoed(2, 0, 0), 5 * SECOND, 0)).isFalse();
        assertThat(link.isSilent()).isFalse();
        assertThat(link.roundTripNanos()).isEqualTo(SECOND / 2);
    }
}
