package dev.akkad.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.server.flags.StartupException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FrontUrlTest {
    @Test
    void upstreamGetsTheSchemeOfItsFront() {
        assertThat(fronts("http://127.0.0.1:2479=old.example:2379,http://[::1]:2479=http://[::1]:2379"))
                .extracting(front -> front.listen() + " " + front.upstream())
                .containsExactly(
                        "http://127.0.0.1:2479 http://old.example:2379", "http://[::1]:2479 http://[::1]:2379");
    }

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:2479, expected URL=HOST:PORT",
        "http://name:2479=a:1, expected an IP address",
        "http://127.0.0.1:2479=a, host:port",
        "http://127.0.0.1:2479=https://a:1, cannot change the scheme",
        "http://0.0.0.0:2479=localhost:2479, relay to itself",
        "https://127.0.0.1:2479=a:1, --cert-file"
    })
    void unusableFrontIsRefused(String value, String reason) {
        assertThatThrownBy(() -> fronts(value))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining(reason);
    }

    private static List<FrontUrl> fronts(String value) {
        return ServerSettings.of(List.of("--front=" + value), Map.of()).client().fronts();
    }
}
