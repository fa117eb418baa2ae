package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.server.config.ServerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PortsTest {
    @Test
    void aRunOfPortsBeginsAboveOneThatIsTaken() throws IOException {
        int first = Ports.freeRun(30);

        try (ServerSocket taken = new ServerSocket(first + 21, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Ports.freeRun(30, first)).isGreaterThan(taken.getLocalPort());
        }
    }

    @Test
    void aSocketNeedsADirectoryThatExistsOrWillBeCreated(@TempDir Path root) {
        List<ServerSettings> missing = withSocket(root, "missing/s");

        assertThatCode(() -> Ports.requireFree(withSocket(root, "data/s"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> Ports.requireFree(missing))
                .hasMessage("listen unix " + root + "/missing/s: bind: no such file or directory");
    }

    private static List<ServerSettings> withSocket(Path root, String socket) {
        String url = "unix://" + root.resolve(socket);
        return List.of(ServerSettings.of(
                List.of(
                        "--data-dir=" + root.resolve("data"),
                        "--listen-peer-urls=http://127.0.0.1:0",
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url),
                Map.of()));
    }

    @Test
    void aRunThatDoesNotFitIsRefused() {
        assertThatThrownBy(() -> Ports.freeRun(30, 65_520)).hasMessageContaining("no 30 free ports in a row");
    }
}
