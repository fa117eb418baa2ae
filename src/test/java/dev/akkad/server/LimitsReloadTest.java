package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.LoggedLines;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

final class LimitsReloadTest {
    private final ClientLimits limits = new ClientLimits(QueueLimits.forLog(0));

    @RegisterExtension
    final LoggedLines log = new LoggedLines(LimitsReload.class);

    @TempDir
    Path directory;

    @Test
    void aBadFileStopsAStart() {
        assertThatThrownBy(() -> new LimitsReload(directory, limits))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("cannot use --client-limits " + directory + ": not a regular file");
    }

    @Test
    void theRulesOutlastAFileThatIsBeingSavedOrBadOrGone() throws IOException {
        Path file = Files.writeString(directory.resolve("limits.yaml"), "client: a");
        LimitsReload reload = new LimitsReload(file, limits);

        Files.writeString(file, "");
        reload.poll();
        Files.writeString(file, "clients: a");
        settle(reload);
        Files.delete(file);
        settle(reload);

        assertThat(limits.hasRules()).isTrue();
        assertThat(reload.isCurrent()).isFalse();
        assertThat(log.all())
                .filteredOn(line -> line.contains("the former rules stay"))
                .hasSize(2);

        Files.writeString(file, "");
        settle(reload);
        assertThat(limits.hasRules()).isFalse();
        assertThat(reload.isCurrent()).isTrue();
    }

    private static void settle(LimitsReload reload) {
        IntStream.range(0, 3).forEach(poll -> reload.poll());
    }
}
