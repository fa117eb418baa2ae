package dev.akkad.server.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Damage;
import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.base.tls.TlsSettings.Allowed;
import dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction;
import dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction.Mode;
import dev.akkad.server.config.LogSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.TransportSecurity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class ConfigFileTest {
    private static final String YAML = """
        # a comment
        name: n1
        data-dir: /d
        listen-client-urls: http://127.0.0.1:1,http://127.0.0.1:2
        advertise-client-urls: http://127.0.0.1:1
        initial-cluster:
        discovery: ''
        heartbeat-interval: 50
        enable-grpc-gateway: false
        auto-compaction-retention: "2"
        watch-progress-notify-interval: 5000000000
        grpc-keepalive-min-time: 1500000
        log-outputs: [stdout, /tmp/x.log]
        quota-backend-bytes: 1048576
        client-transport-security:
          cert-file:
          client-cert-auth: false
        unknown-key: {a: 1}
        """;

    /** Every key of etcd's sample file, unchanged. */
    private static final String SAMPLE = """
        name: 'default'
        data-dir:
        wal-dir:
        snapshot-count: 10000
        heartbeat-interval: 100
        election-timeout: 1000
        quota-backend-bytes: 0
        listen-peer-urls: http://localhost:2380
        listen-client-urls: http://localhost:2379
        max-snapshots: 5
        max-wals: 5
        cors:
        initial-advertise-peer-urls: http://localhost:2380
        advertise-client-urls: http://localhost:2379
        discovery:
        discovery-fallback: 'proxy'
        discovery-proxy:
        discovery-srv:
        initial-cluster:
        initial-cluster-token: 'etcd-cluster'
        initial-cluster-state: 'new'
        strict-reconfig-check: false
        enable-pprof: true
        proxy: 'off'
        proxy-failure-wait: 5000
        proxy-refresh-interval: 30000
        proxy-dial-timeout: 1000
        proxy-write-timeout: 5000
        proxy-read-timeout: 0
        client-transport-security:
          cert-file:
          key-file:
          client-cert-auth: false
          trusted-ca-file:
          auto-tls: false
        peer-transport-security:
          cert-file:
          key-file:
          client-cert-auth: false
          trusted-ca-file:
          auto-tls: false
        self-signed-cert-validity: 1
        log-level: debug
        logger: zap
        log-outputs: [stderr]
        force-new-cluster: false
        auto-compaction-mode: periodic
        auto-compaction-retention: "1"
        cipher-suites: [
          TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
          TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
        ]
        tls-min-version: 'TLS1.2'
        tls-max-version: 'TLS1.3'
        """;

    @TempDir
    Path directory;

    private ServerSettings read(String text, String... others) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.yaml"), text);
        List<String> arguments = new java.util.ArrayList<>(List.of("--config-file", file.toString()));
        arguments.addAll(List.of(others));
        return ServerSettings.of(arguments, Map.of("ETCD_NAME", "ignored"));
    }

    @Test
    void keysAreFlagsAndDurationsAreNanoseconds() throws IOException {
        ServerSettings settings = read(YAML, "--election-timeout=7000");

        assertThat(settings.name()).isEqualTo("n1");
        assertThat(settings.peer().initialCluster().text()).isEqualTo("n1=http://localhost:2380");
        assertThat(settings.client().listenUrls()).hasSize(2);
        assertThat(settings.timing().heartbeatMillis()).isEqualTo(50);
        assertThat(settings.timing().electionMillis()).isEqualTo(1000);
        assertThat(settings.client().jsonGateway()).isFalse();
        assertThat(settings.timing().watchProgressNotify()).hasSeconds(5);
        assertThat(settings.client().keepalive().minTime()).isEqualTo(Duration.ofNanos(1_500_000));
        assertThat(settings.autoCompaction()).isEqualTo(new AutoCompaction(Mode.PERIODIC, 7_200_000));
        assertThat(settings.limits().quotaBytes()).isEqualTo(1 << 20);
        assertThat(settings.log().outputs()).containsExactly("stdout", "/tmp/x.log");
    }

    @Test
    void etcdsOwnSampleIsUnderstood() throws IOException {
        Path file = Files.writeString(directory.resolve("sample.yaml"), SAMPLE);
        ServerSettings settings = ServerSettings.of(List.of("--config-file=" + file), Map.of());

        assertThat(settings.log()).isEqualTo(new LogSettings("debug", List.of("stderr"), false, null));
        assertThat(settings.autoCompaction()).isEqualTo(new AutoCompaction(Mode.PERIODIC, 3_600_000));
        assertThat(settings.warnings()).containsExactly("--enable-pprof is accepted and has no effect");
        assertThat(SAMPLE.lines()
                        .filter(line -> line.matches("[a-z].*:.*"))
                        .map(line -> line.substring(0, line.indexOf(':')))
                        .filter(key -> !key.endsWith("-transport-security")))
                .allSatisfy(key -> assertThat(Flags.find(key)).as(key).isPresent());
    }

    @ParameterizedTest
    @CsvSource({
        "client-transport-security, cert-file key-file client-cert-file client-key-file client-cert-auth"
                + " trusted-ca-file auto-tls allowed-cn allowed-hostname",
        "peer-transport-security, cert-file key-file client-cert-file client-key-file client-cert-auth"
                + " trusted-ca-file auto-tls allowed-cn allowed-hostname skip-client-san-verification",
        "socket-options, reuse-port reuse-address",
        "discovery-config, token endpoints dial-timeout request-timeout keepalive-time keepalive-timeout"
                + " insecure-transport insecure-skip-tls-verify cert key cacert user password"
    })
    void everyKeyOfASectionIsAFlag(String section, String keys) {
        assertThat(keys.split(" "))
                .extracting(key -> ConfigFile.flagName(section, key))
                .allSatisfy(name -> assertThat(Flags.find(name)).as(name).isPresent());
    }

    @Test
    void theFileAlsoSetsAllowedNames() throws IOException {
        String sides = """
            listen-client-urls: https://127.0.0.1:1
            advertise-client-urls: https://127.0.0.1:1
            listen-peer-urls: https://127.0.0.1:2
            initial-advertise-peer-urls: https://127.0.0.1:2
            initial-cluster: default=https://127.0.0.1:2
            client-transport-security: {cert-file: c, key-file: k, trusted-ca-file: a, %s}
            peer-transport-security: {cert-file: c, key-file: k, trusted-ca-file: a, %s}
            """;
        TransportSecurity names =
                read(sides.formatted("allowed-cn: [a, b]", "allowed-cn: [c]")).security();
        TransportSecurity hosts = read(sides.formatted("allowed-hostname: [a]", "allowed-hostname: [b, c]"))
                .security();

        assertThat(names.client().settings().allowed()).isEqualTo(new Allowed(List.of("a", "b"), List.of()));
        assertThat(names.peer().settings().allowed()).isEqualTo(new Allowed(List.of("c"), List.of()));
        assertThat(hosts.client().settings().allowed()).isEqualTo(new Allowed(List.of(), List.of("a")));
        assertThat(hosts.peer().settings().allowed()).isEqualTo(new Allowed(List.of(), List.of("b", "c")));
    }

    @Test
    void theFileAlsoSetsLogRotationAndSlowRequestWarnings() throws IOException {
        ServerSettings settings = read("""
            enable-log-rotation: true
            log-outputs: [/tmp/x.log]
            log-rotation-config-json: '{"maxsize":1,"maxbackups":2}'
            warning-apply-duration: 50000000
            experimental-warning-unary-request-duration: 60000000
            metrics: extensive
            """);

        assertThat(settings.log().rotation()).isEqualTo(new LogRotation(1 << 20, 0, 2, false, false));
        assertThat(settings.timing().slowApply()).isEqualTo(Duration.ofMillis(50));
        assertThat(settings.timing().slowRequest()).isEqualTo(Duration.ofMillis(60));
        assertThat(settings.client().extensiveMetrics()).isTrue();
    }

    @Test
    void jsonIsYamlToo() throws IOException {
        assertThat(read("{\"name\": \"j\", \"max-txn-ops\": 7}").limits().txnOpsMax())
                .isEqualTo(7);
    }

    @Test
    void anEmptyFileMeansTheDefaults() throws IOException {
        assertThat(read("").name()).isEqualTo("default");
        for (String text : List.of("", "# name: a", "{}")) {
            assertThat(read(text).warnings()).anyMatch(line -> line.endsWith("has no settings; using the defaults"));
        }
    }

    @Test
    void invalidKeysThatEtcdDoesNotReadAndIgnoredVariablesGetWarnings() throws IOException {
        assertThat(read("name: a\nversion: 3.7.4\nproxy: {a: b}\npre-vote: n").warnings())
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("environment variables are ignored"),
                        line -> assertThat(line).endsWith("line 2: the invalid value of version is ignored"),
                        line -> assertThat(line).endsWith("line 3: the invalid value of proxy is ignored"));
    }

    @Test
    void theVariableNamesTheFileToo() throws IOException {
        Path file = Files.writeString(directory.resolve("e.yaml"), "name: v\n");

        assertThat(ServerSettings.of(List.of(), Map.of("ETCD_CONFIG_FILE", file.toString()))
                        .name())
                .isEqualTo("v");
    }

    @Test
    void aFileThatCannotBeUsedIsRefusedInOneLine() {
        assertThatThrownBy(() -> ServerSettings.of(List.of("--config-file=/nowhere"), Map.of()))
                .isInstanceOf(StartupException.class)
                .hasMessageStartingWith("cannot use --config-file /nowhere: ");
        assertThatThrownBy(() -> read("name: [\n"))
                .hasMessageContaining("etcd.yaml: ")
                .hasMessageNotContaining("\n");
        assertThatThrownBy(() -> read("- a\n")).hasMessageEndingWith("not a map of settings");
        assertThatThrownBy(() -> read("election-timeout: soon\n"))
                .hasMessageEndingWith("invalid value \"soon\" for election-timeout: parse error");
    }

    @ParameterizedTest
    @CsvSource({"8e9, 8000000000", "0x200000000, 8589934592", "1_000, 1000", "2GB, 2000000000", "1.5 GiB, 1610612736"})
    void sizesAsPeopleWriteThem(String text, long bytes) throws IOException {
        assertThat(read("Quota-Backend-Bytes: " + text).limits().quotaBytes()).isEqualTo(bytes);
    }

    @Test
    void filesAsPeopleSaveThem() throws IOException {
        String yaml = """
            name: &n größe
            initial-cluster-token: *n
            pre-vote: no
            listen-client-urls: http://127.0.0.1:1
            """.replace("\n", "\r\n");
        Path wide = Files.writeString(directory.resolve("wide"), "\uFEFF" + yaml, StandardCharsets.UTF_16LE);

        assertThat(ServerSettings.of(List.of("--config-file=" + wide), Map.of()).flags())
                .containsEntry("initial-cluster-token", "größe")
                .containsEntry("pre-vote", false);
        assertThat(read("{\n\t\"name\": \"tabs\"\n}").name()).isEqualTo("tabs");
    }

    @Test
    void mistakesAreNamedWithTheirLine() throws IOException {
        assertThat(read("data_dir: d\nsocket-options:\n  reuse_port: true").warnings())
                .anyMatch(line -> line.endsWith("line 1: unknown key data_dir is ignored; did you mean data-dir?"))
                .anyMatch(line -> line.endsWith("line 3: unknown key reuse_port is ignored; did you mean reuse-port?"));
        assertThatThrownBy(() -> read("name: a\nsnapshot-count: many")).hasMessageContaining("line 2: invalid value");
        assertThatThrownBy(() -> read("socket-options:\n\treuse-port: true")).hasMessageContainingAll("line 2", "TAB");
    }

    @Test
    @Group.Lifecycle
    void damagedInput() {
        Damage.check(
                Damage.utf8(List.of(YAML, "a: &a {name: [\"\\u00e9\", 1e3]}\n<<: *a\n")),
                input -> ConfigFile.read(Files.write(directory.resolve("damaged"), input), new ArrayList<>()),
                StartupException.class);
    }
}
