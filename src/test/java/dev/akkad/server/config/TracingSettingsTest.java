package dev.akkad.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.server.flags.Flag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TracingSettingsTest {
    private static final TracingSettings GIVEN = new TracingSettings("127.0.0.1:9", "store", "m1", 25);
    private static final Map<String, String> VALUES = Map.of(
            "enable-distributed-tracing", "true",
            "distributed-tracing-address", "127.0.0.1:9",
            "distributed-tracing-service-name", "store",
            "distributed-tracing-instance-id", "m1",
            "distributed-tracing-sampling-rate", "25");

    @ParameterizedTest
    @ValueSource(strings = {"", "experimental-"})
    void flagsVariablesAndFilesAgree(String prefix, @TempDir Path directory) throws IOException {
        List<String> flags = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        Map<String, String> variables = new HashMap<>();
        VALUES.forEach((name, value) -> {
            flags.add("--" + prefix + name + "=" + value);
            lines.add(prefix + name + ": " + value);
            variables.put(Flag.variable(prefix + name), value);
        });
        Path file = Files.write(directory.resolve("etcd.yaml"), lines);

        assertThat(List.of(
                        ServerSettings.of(flags, Map.of()),
                        ServerSettings.of(List.of(), variables),
                        ServerSettings.of(List.of("--config-file=" + file), Map.of())))
                .allSatisfy(settings -> {
                    assertThat(settings.tracing()).isEqualTo(GIVEN);
                    assertThat(settings.warnings()).isEmpty();
                });
    }

    @Test
    void theOtherFlagsDoNotEnableIt() {
        assertThat(ServerSettings.of(List.of("--distributed-tracing-sampling-rate=5"), Map.of())
                        .tracing())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "otel_collector:4317, otel_collector:4317",
        "dns:///otel.svc:1, otel.svc:1",
        "http://otel:1/, otel:1",
        "otel, otel:443",
        "[::1]:1, [::1]:1",
        "0.0.0.0:1, localhost:1",
        ":1, localhost:1"
    })
    void anAddressIsReadAsGrpcReadsIt(String target, String address) {
        assertThat(enabled("--distributed-tracing-address=" + target).tracing())
                .isEqualTo(new TracingSettings(address, "etcd", "", 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/",
                "http://",
                "a b",
                "otel:0",
                "otel:65536",
                "https://otel:1",
                "unix:///otel",
                "http://me:secret@otel:1"
            })
    void anUnusableAddressIsAWarning(String target) {
        ServerSettings settings = enabled("--distributed-tracing-address=" + target);

        assertThat(settings.tracing()).isNull();
        assertThat(settings.warnings())
                .singleElement()
                .asString()
                .endsWith("(expected: host:port): tracing is off")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "1000001, 1000000", "9223372036854775807, 1000000"})
    void aRateOutOfRangeIsAWarning(long given, int used) {
        String flag = "--distributed-tracing-sampling-rate=" + given;

        assertThat(enabled(flag).tracing().ratePerMillion()).isEqualTo(used);
        assertThat(enabled(flag).warnings())
                .containsExactly(flag + " (expected: 0..1000000): using " + used + " instead");
    }

    private static ServerSettings enabled(String flag) {
        return ServerSettings.of(List.of("--enable-distributed-tracing", flag), Map.of());
    }
}
