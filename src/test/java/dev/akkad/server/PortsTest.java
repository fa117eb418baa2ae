package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class PortsTest {
    @Test
    void aRunOfPortsBeginsAboveOneThatIsTaken() throws IOException {
        int first = Ports.freeRun(30);

        try (ServerSocket taken = new ServerSocket(first + 21, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Ports.freeRun(30, first)).isGreaterThan(taken.getLocalPort());
        }
    }

    @Test
    void aRunThatDoesNotFitIsRefused() {
        assertThatThrownBy(() -> Ports.freeRun(30, 65_520)).hasMessageContaining("no 30 free ports in a row");
    }
}
