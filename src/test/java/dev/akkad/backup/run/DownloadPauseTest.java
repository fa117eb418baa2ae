package dev.akkad.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class DownloadPauseTest {
    @Test
    void aGapEndsThePause() {
        DownloadPause pause = DownloadPause.after(3, Duration.ofMinutes(5));

        assertThat(pause.holds(3)).isTrue();
        assertThat(pause.holds(4)).isFalse();
    }
}
