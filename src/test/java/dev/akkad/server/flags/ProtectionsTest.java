package dev.akkad.server.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.TransportSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A protection is never ignored, and the settings that Kubernetes' distributions generate are no mistakes. */
final class ProtectionsTest {
    private static final String SECURE = """
            listen-client-urls: https://127.0.0.1:1
            advertise-client-urls: https://127.0.0.1:1
            client-transport-security:
              cert-file: c
              key-file: k
            """;

    /** What kubeadm, Talos and kubespray all set. */
    private static final String MUTUAL_TLS = "name=cp1 listen-client-urls=https://127.0.0.1:2379"
            + " advertise-client-urls=https://127.0.0.1:2379 listen-peer-urls=https://127.0.0.1:2380"
            + " initial-advertise-peer-urls=https://127.0.0.1:2380 initial-cluster=cp1=https://127.0.0.1:2380"
            + " cert-file=c key-file=k trusted-ca-file=a client-cert-auth=true"
            + " peer-cert-file=c peer-key-file=k peer-trusted-ca-file=a peer-client-cert-auth=True ";

    @TempDir
    private Path directory;

    private ServerSettings read(String text, Map<String, String> environment, String... flags) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(flags));
        arguments.add("--config-file=" + Files.writeString(directory.resolve("etcd.yml"), text));
        return ServerSettings.of(arguments, environment);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--client-cert-auth", "--trusted-ca-file=a", "--cert-file=d", "--audit-log=audit.log"})
    void aFlagThatTheFileWouldOverrideIsRefused(String flag) {
        assertThatThrownBy(() -> read(SECURE, Map.of(), flag))
                .hasMessageStartingWith(flag.split("=", -1)[0] + " would be ignored")
                .hasMessageContaining("move it into that file");
    }

    @Test
    void soIsAVariable() {
        assertThatThrownBy(() -> read(SECURE, Map.of("ETCD_CLIENT_CERT_AUTH", "true")))
                .hasMessageStartingWith("ETCD_CLIENT_CERT_AUTH would be ignored");
    }

    @Test
    void aFlagThatTheFileRepeatsOrThatProtectsNothingIsNoMistake() throws IOException {
        Map<String, String> environment = Map.of("ETCD_CLIENT_CERT_AUTH", "0", "ETCD_TRUSTED_CA_FILE", "");

        assertThat(read(SECURE, environment, "--cert-file=c", "--name=n1").warnings())
                .singleElement()
                .asString()
                .contains("other command line flags and environment variables are ignored");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'  trusted_ca_file: a' | line 6: unknown key trusted_ca_file among the security settings;"
                        + " did you mean trusted-ca-file?",
                "'  ca-file: a' | unknown key ca-file",
                "peer-transport-security: {peer-client-cert-auth: true} | unknown key peer-client-cert-auth",
                "peer_transport_security: {trusted-ca-file: a} | did you mean peer-transport-security?",
                "tls: {client-cert-auth: true} | unknown key tls",
                "clientCertAuth: true | unknown key clientcertauth",
                "inital-auth: true | did you mean initial-auth?"
            })
    void aMisspeltProtectionIsRefused(String line, String text) {
        assertThatThrownBy(() -> read(SECURE + line, Map.of())).hasMessageContaining(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"  ca-file:", "  skip-client-san-verification: false", "data_dir: d", "tls: {auto-tls: }"})
    void anUnknownKeyThatAsksForNoProtectionIsWarnedOf(String line) throws IOException {
        assertThat(read(SECURE + line, Map.of()).warnings())
                .singleElement()
                .asString()
                .contains("is ignored");
    }

    @Test
    void aMisspeltVariableIsRefused() {
        assertThatThrownBy(() -> ServerSettings.of(List.of(), Map.of("ETCD_TRUSTED_CAFILE", "a")))
                .hasMessageEndingWith("did you mean ETCD_TRUSTED_CA_FILE?");
        assertThat(ServerSettings.of(List.of(), Map.of("ETCD_PORT", "tcp://127.0.0.1:2379"))
                        .warnings())
                .containsExactly("unrecognized environment variable ETCD_PORT");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "kubeadm, listen-metrics-urls=http://127.0.0.1:2381 feature-gates=InitialCorruptCheck=true",
        "Talos, auto-tls=false peer-auto-tls=false experimental-compact-hash-check-enabled=true"
    })
    void aDistributionsFlagsAreAccepted(String distribution, String own) {
        List<String> flags = Stream.of((MUTUAL_TLS + own).split(" "))
                .map(flag -> "--" + flag)
                .toList();

        assertVerifiesBothPorts(ServerSettings.of(flags, Map.of()));
    }

    @Test
    void kubespraysVariablesAreAccepted() {
        Map<String, String> environment = Stream.of((MUTUAL_TLS + "proxy=off unsupported-arch=arm64").split(" "))
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(setting -> Flag.variable(setting[0]), setting -> setting[1]));

        assertVerifiesBothPorts(ServerSettings.of(List.of(), environment));
    }

    @Test
    void theFilesOfK3sAndRke2AreAccepted() throws IOException {
        String file = """
                name: cp1
                listen-client-urls: https://127.0.0.1:2379
                listen-client-http-urls: https://127.0.0.1:2382
                listen-metrics-urls: http://127.0.0.1:2381
                advertise-client-urls: https://127.0.0.1:2379
                listen-peer-urls: https://127.0.0.1:2380
                initial-advertise-peer-urls: https://127.0.0.1:2380
                initial-cluster: cp1=https://127.0.0.1:2380
                client-transport-security: {cert-file: c, key-file: k, trusted-ca-file: a, client-cert-auth: true}
                peer-transport-security: {cert-file: c, key-file: k, trusted-ca-file: a, client-cert-auth: true}
                experimental-initial-corrupt-check: true
                socket-options: {reuse-address: true, reuse-port: true}
                """;
        String duringARestore = """
                client-transport-security: {cert-file: "", key-file: "", trusted-ca-file: "", client-cert-auth: false}
                peer-transport-security: {cert-file: "", key-file: "", trusted-ca-file: "", client-cert-auth: false}
                """;

        assertVerifiesBothPorts(read(file, Map.of("FILE_HASH", "1f")));
        assertThat(read(duringARestore, Map.of()).warnings()).isEmpty();
    }

    private static void assertVerifiesBothPorts(ServerSettings settings) {
        TransportSecurity security = settings.security();
        assertThat(Stream.of(security.client(), security.peer()))
                .allMatch(side -> side != null && side.settings().asksForCertificate());
    }
}
