package dev.akkad.tools.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class DownloadPauseTest {
    @Test
    void aGapOrAFailedMemberShortensThePause() {
        DownloadPause pause = DownloadPause.after(3, Duration.ofMinutes(5));

        assertThat(pause.end(3).atMost(Long.MAX_VALUE)).isGreaterThan(10_001);
        assertThat(pause.end(4).atMost(Long.MAX_VALUE)).isLessThanOrEqualTo(10_001);
        assertThat(pause.shortened().end(3)).isSameAs(pause.end(4));
    }
}
