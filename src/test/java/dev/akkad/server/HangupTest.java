package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class HangupTest {
    @RegisterExtension
    final LoggedLines log = new LoggedLines(Hangup.class);

    private final Hangup hangup = new Hangup();
    private final AtomicInteger reloads = new AtomicInteger();

    @Test
    void aSignalDuringTheStartIsNotLost() {
        hangup.receive();
        hangup.add(reloads::incrementAndGet);

        assertThat(reloads).hasValue(1);
    }

    @Test
    void aFailedReloadIsLoggedAndTheNextOneRuns() {
        hangup.add(() -> {
            throw new IllegalStateException();
        });
        hangup.add(reloads::incrementAndGet);
        hangup.receive();

        assertThat(reloads).hasValue(1);
        assertThat(log.all()).containsExactly("received SIGHUP; cannot reload");
    }
}
