package dev.akkad.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start prints about its settings holds no secret, also where the settings are wrong. */
final class SecretsInSettingsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--advertise-client-urls=https://root:hunter2@127.0.0.1:2379",
                "--initial-cluster=default=http://root:hunter2@127.0.0.1:2380",
                "--listen-metrics-urls=ftp://root:x@hunter2@127.0.0.1:1",
                "--advertise-client-urls=http://root:ab/hunter2@127.0.0.1:2379",
                "---discovery-password=hunter2",
                "ETCD_ROOT_PASSWORD=hunter2",
                "--auth-token=jwt,sign-method=RS256,priv-key="
                        + "-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----"
            })
    void aRefusalHoldsNone(String argument) {
        assertThatThrownBy(() -> ServerSettings.of(List.of(argument), Map.of()))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("xxxxx")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void theLineOfAllFlagsHoldsNone() {
        ServerSettings settings = ServerSettings.of(
                List.of(
                        "--initial-cluster=default=http://localhost:2380",
                        "--discovery-user=root:hunter2",
                        "--discovery-password=hunter2",
                        "--discovery-key=-----BEGIN EC PRIVATE KEY-----\nhunter2\n-----END EC PRIVATE KEY-----",
                        "--cors=https://root:hunter2@a.test,https://b.test"),
                Map.of());

        assertThat(settings.flags().toString())
                .contains("https://xxxxx@a.test,https://b.test")
                .doesNotContain("hunter2");
    }

    @Test
    void aKeyThatRunsIntoItsValueIsNamedWithoutIt() throws IOException {
        assertThat(fromFile("{name: a, discovery-password:hunter2}").warnings().toString())
                .contains("unknown key discovery-password:")
                .doesNotContain("hunter2");
    }

    @Test
    void aPasswordThatYamlTakesForAnAliasIsNotRepeated() {
        assertThatThrownBy(() -> fromFile("discovery-password: *hunter2"))
                .hasMessageEndingWith("line 1: found undefined alias");
    }

    private ServerSettings fromFile(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.yml"), text);
        return ServerSettings.of(List.of("--config-file=" + file), Map.of());
    }
}
