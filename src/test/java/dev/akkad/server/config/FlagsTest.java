package dev.akkad.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.heap.HeapPlan;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction;
import dev.akkad.member.runtime.settings.MemberSettings.Limits;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.flags.FeatureGate;
import dev.akkad.server.flags.Flags;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagsTest {
    private static ServerSettings of(String commandLine) {
        return ServerSettings.of(commandLine.isEmpty() ? List.of() : List.of(commandLine.split(" ", -1)), Map.of());
    }

    private static void refuses(String commandLine, int exitCode, String text) {
        assertThatThrownBy(() -> of(commandLine)).isInstanceOfSatisfying(StartupException.class, e -> {
            assertThat(e.text()).isEqualTo(text);
            assertThat(e.exitCode()).isEqualTo(exitCode);
        });
    }

    @Test
    void maintenanceIsEnabledByFlagsAndFeatureGates() {
        assertThat(of("--corrupt-check-time=0").upkeep())
                .isEqualTo(dev.akkad.member.runtime.settings.MemberSettings.Maintenance.DEFAULT);
        String all = "--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true --corrupt-check-time=1h"
                + " --experimental-compact-hash-check-time=2m --compaction-batch-limit=10"
                + " --compaction-sleep-interval=1s --bootstrap-defrag-threshold-megabytes=3";
        assertThat(of(all).upkeep())
                .isEqualTo(new dev.akkad.member.runtime.settings.MemberSettings.Maintenance(
                        true,
                        Duration.ofHours(1),
                        Duration.ofMinutes(2),
                        10,
                        Duration.ofSeconds(1),
                        3L << 20,
                        Duration.ZERO,
                        Optional.empty()));
        for (String flags : List.of(
                "--feature-gates=LeaseCheckpoint=true",
                "--experimental-enable-lease-checkpoint --experimental-enable-lease-checkpoint-persist")) {
            assertThat(of(flags).upkeep().leaseCheckpointEvery()).isEqualTo(Duration.ofMinutes(5));
        }
        assertThatThrownBy(() -> of("--compact-hash-check-time=0s"))
                .hasMessageContaining("--compact-hash-check-time must be >0 (set to 0s)");
    }

    @Test
    void nothingGivenMeansEtcdsDefaults() {
        ServerSettings settings = of("");

        assertThat(settings.name()).isEqualTo("default");
        assertThat(settings.dataDir()).isEqualTo(Path.of("default.etcd"));
        assertThat(settings.peer().initialCluster().text()).isEqualTo("default=http://localhost:2380");
        assertThat(settings.peer().existing()).isFalse();
        assertThat(settings.client().listenUrls()).containsExactly(new EtcdUrl("http", "localhost", 2379));
        assertThat(settings.client().maxConcurrentStreams()).isEqualTo(4294967295L);
        assertThat(settings.timing().heartbeatMillis()).isEqualTo(100);
        assertThat(settings.timing().electionMillis()).isEqualTo(1000);
        assertThat(settings.timing().watchProgressNotify()).isEqualTo(Duration.ofMinutes(10));
        assertThat(settings.limits())
                .isEqualTo(new Limits(
                        2L << 30,
                        1572864,
                        128,
                        10000,
                        5000,
                        settings.limits().logBytesMax(),
                        QueueLimits.forLog(settings.limits().logBytesMax()),
                        HeapPlan.ofThisProcess().sizes(),
                        new MemberSettings.Heap(HeapPlan.ofThisProcess(), true, Duration.ofMinutes(5))));
        assertThat(settings.reconfiguration().learnersMax()).isEqualTo(1);
        assertThat(settings.autoCompaction()).isEqualTo(AutoCompaction.OFF);
        assertThat(settings.log()).isEqualTo(LogSettings.DEFAULT);
        assertThat(settings.warnings()).isEmpty();
        settings.peer().verifyBootstrap(settings.name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--name n7", "-name n7", "--name=n7", "-name=n7", "--name x --name n7", "--name n7 --"})
    void everyFormOfGoSetsAFlag(String commandLine) {
        assertThat(of(commandLine).name()).isEqualTo("n7");
    }

    @Test
    void aBooleanTakesItsValueOnlyBehindAnEqualsSign() {
        assertThat(of("--enable-grpc-gateway").client().jsonGateway()).isTrue();
        assertThat(of("--enable-grpc-gateway=false").client().jsonGateway()).isFalse();
        refuses("--enable-grpc-gateway false", 2, "'false' is not a valid flag. See 'akkad --help'.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "--foo | flag provided but not defined: -foo. See 'akkad --help'.",
                "-foo=1 | flag provided but not defined: -foo. See 'akkad --help'.",
                "--experimental-name x | flag provided but not defined: -experimental-name. See 'akkad --help'.",
                "--dat-dir=x | flag provided but not defined: -dat-dir. Did you mean --data-dir? See 'akkad --help'.",
                "--name | flag needs an argument: -name",
                "---name x | bad flag syntax: ---name",
                "--=x | bad flag syntax: --=x",
                "--pre-vote=maybe | invalid boolean value \"maybe\" for -pre-vote: parse error",
                "--heartbeat-interval 1s | invalid value \"1s\" for flag -heartbeat-interval: parse error",
                "--heartbeat-interval -1 | invalid value \"-1\" for flag -heartbeat-interval: value out of range",
                "--grpc-keepalive-timeout 5 | invalid value \"5\" for flag -grpc-keepalive-timeout: parse error",
                "--initial-cluster-state old | invalid value \"old\" for flag "
                        + "-initial-cluster-state: invalid value \"old\"",
                "--listen-peer-urls localhost:1 | invalid value \"localhost:1\" for flag -listen-peer-urls: "
                        + "URL scheme must be http, https, unix, or unixs: localhost:1",
                "--listen-peer-urls http://h | invalid value \"http://h\" for flag -listen-peer-urls: "
                        + "URL address does not have the form \"host:port\": http://h",
                "--listen-peer-urls http://1.2.3.4:1/x | invalid value \"http://1.2.3.4:1/x\" "
                        + "for flag -listen-peer-urls: "
                        + "URL must not contain a path: http://1.2.3.4:1/x",
            })
    void goFlagSyntaxErrorsExitWithCodeTwo(String commandLine, String text) {
        refuses(commandLine, ExitCode.FLAGS, text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "word | 'word' is not a valid flag. See 'akkad --help'.",
                "--heartbeat-interval 0 | --heartbeat-interval must be >0 (set to 0ms)",
                "--election-timeout 0 | --election-timeout must be >0 (set to 0ms)",
                "--election-timeout 499 | --election-timeout[499ms] should be at least as 5 times as "
                        + "--heartbeat-interval[100ms]",
                "--election-timeout 50001 | --election-timeout[50001ms] is too long,"
                        + " and should be set less than 50000ms",
                "--listen-client-urls http://127.0.0.1:1 | --advertise-client-urls is required when "
                        + "--listen-client-urls is set explicitly",
                "--listen-peer-urls http://host:1 | expected IP in URL for binding (http://host:1)",
                "--listen-peer-urls http://1.2.3.400:1 | expected IP in URL for binding (http://1.2.3.400:1)",
                "--listen-peer-urls http://127.0.0.1:1,unixs://x | cannot listen on TLS for x: "
                        + "KeyFile and CertFile are not presented",
                "--initial-cluster http://a:1 | empty URL given for \"http://a:1\"",
                "--advertise-client-urls http://:1 | --advertise-client-urls \"http://:1\" must be \"host:port\" "
                        + "(unexpected empty host (http://:1))",
                "--advertise-client-urls https://h:1 --listen-client-urls https://127.0.0.1:1 | "
                        + "TLS key/cert (--cert-file, --key-file) must be provided for client url "
                        + "https://127.0.0.1:1 with HTTPS scheme",
                "--auto-compaction-mode x | unknown auto-compaction-mode \"x\"",
                "--auto-compaction-retention x | error parsing CompactionRetention: periodic \"x\": "
                        + "time: invalid duration \"x\"",
                "--feature-gates Foo=true | unrecognized feature gate: Foo",
                "--feature-gates InitialCorruptCheck | missing bool value for feature gate InitialCorruptCheck",
                "--feature-gates LeaseCheckpointPersist=true | enabling feature gate LeaseCheckpointPersist "
                        + "requires LeaseCheckpoint",
                "--log-level loud | unrecognized level: \"loud\"",
                "--max-request-bytes 0 | --max-request-bytes=0 (expected: at least 1)",
                "--discovery-srv d --initial-cluster default=http://localhost:2380 | "
                        + "multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\", "
                        + "\"discovery-endpoints\" or \"discovery-srv\"",
            })
    void contradictionsExitWithCodeTwo(String commandLine, String text) {
        refuses(commandLine, ExitCode.FLAGS, text);
    }

    @Test
    void oldSpellingsMeanTheSame() {
        ServerSettings settings = of("--experimental-watch-progress-notify-interval=5s --experimental-max-learners 2");

        assertThat(settings.timing().watchProgressNotify()).isEqualTo(Duration.ofSeconds(5));
        assertThat(settings.reconfiguration().learnersMax()).isEqualTo(2);
    }

    @Test
    void flagsThatBecameGatesSetThem() {
        assertThat(of("").isOn(FeatureGate.INITIAL_CORRUPT_CHECK)).isFalse();
        assertThat(of("").isOn(FeatureGate.TXN_MODE_WRITE_WITH_SHARED_BUFFER)).isTrue();
        assertThat(of("--experimental-initial-corrupt-check=true").isOn(FeatureGate.INITIAL_CORRUPT_CHECK))
                .isTrue();
        assertThat(of("--feature-gates=AllAlpha=true,PriorityRequest=false").isOn(FeatureGate.COMPACT_HASH_CHECK))
                .isTrue();
        assertThat(of("--feature-gates=AllAlpha=true,PriorityRequest=false").isOn(FeatureGate.PRIORITY_REQUEST))
                .isFalse();
        assertThat(of("--feature-gates=AllBeta=false").isOn(FeatureGate.FAST_LEASE_KEEP_ALIVE))
                .isFalse();
    }

    @Test
    void flagsWithoutEffectAreAcceptedWithAWarningAndFlagsOfEtcd2InSilence() {
        assertThat(of("--max-wals 9 --enable-pprof --snapshot=true --vv 1").warnings())
                .containsExactly(
                        "--enable-pprof is accepted and has no effect", "--max-wals is accepted and has no effect");
    }

    @ParameterizedTest
    @CsvSource({
        "periodic, 0, PERIODIC, 0",
        "periodic, -1h, PERIODIC, 0",
        "revision, -5, PERIODIC, 0",
        "periodic, 30m, PERIODIC, 1800000",
        "periodic, 5, PERIODIC, 18000000",
        "periodic, 1h30m, PERIODIC, 5400000",
        "revision, 0, PERIODIC, 0",
        "revision, 1000, REVISION, 1000",
    })
    void retentionIsReadByItsMode(String mode, String retention, AutoCompaction.Mode parsed, long amount) {
        assertThat(of("--auto-compaction-mode " + mode + " --auto-compaction-retention " + retention)
                        .autoCompaction())
                .isEqualTo(new AutoCompaction(parsed, amount));
    }

    @ParameterizedTest
    @CsvSource({"0, 2147483648", "-1, 0", "8589934592, 8589934592"})
    void quotaZeroIsTwoGibibytesAndNegativeIsNone(String flag, long expected) {
        assertThat(of("--quota-backend-bytes=" + flag).limits().quotaBytes()).isEqualTo(expected);
    }

    @Test
    void aQuotaAboveEtcdsEightGibibytesIsNoCauseForAWarning() {
        var settings = of("--quota-backend-bytes=128GiB");

        assertThat(settings.limits().quotaBytes()).isEqualTo(128L << 30);
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void aNameAloneNamesTheOnlyMember() {
        PeerSettings peer = of("--name n1 --initial-advertise-peer-urls http://10.0.0.1:2380")
                .peer();

        assertThat(peer.initialCluster().text()).isEqualTo("n1=http://10.0.0.1:2380");
        peer.verifyBootstrap("n1");
    }

    @Test
    void theMemberTakesTheSpellingOfItsAddressInTheInitialCluster() {
        PeerSettings peer = of("--name n1 --initial-advertise-peer-urls http://127.0.0.1:2380 "
                        + "--initial-cluster n1=http://localhost:2380,n2=http://10.0.0.2:2380")
                .peer();

        assertThat(peer.advertiseUrls().get(0).text()).isEqualTo("http://localhost:2380");
        peer.verifyBootstrap("n1");
    }

    @Test
    void anEmptyListOfAdvertisedClientUrlsMeansTheDefault() {
        assertThat(EtcdUrl.texts(of("--advertise-client-urls=").client().advertiseUrls()))
                .containsExactly("http://localhost:2379");
    }

    @Test
    void aMemberWithSeveralUrlsMustHaveAllInTheInitialCluster() {
        String flags = "--name n1 --initial-advertise-peer-urls http://10.0.0.1:2380,http://10.1.0.1:2380";

        assertThat(of(flags).peer().initialCluster().text())
                .isEqualTo("n1=http://10.0.0.1:2380,n1=http://10.1.0.1:2380");
        assertThatThrownBy(() -> of(flags + " --initial-cluster n1=http://10.0.0.1:2380")
                        .peer()
                        .verifyBootstrap("n1"))
                .hasMessage("--initial-advertise-peer-urls has http://10.1.0.1:2380 but missing from "
                        + "--initial-cluster=n1=http://10.0.0.1:2380");
    }

    @Test
    void emptyPeerUrlsMeanTheDefaults() {
        assertThat(of("--name n1 --listen-peer-urls= --initial-advertise-peer-urls=")
                        .peer())
                .isEqualTo(of("--name n1").peer());
    }

    @Test
    void aPeerUrlThatCannotBeDialledIsWarnedOf() {
        assertThat(of("--name n1 --initial-advertise-peer-urls http://a_b:0").warnings())
                .containsExactly("no member can connect to the peer URL http://a_b:0");
    }

    @Test
    void aPeersAddressIsCheckedUnlessThatIsTurnedOff() {
        assertThat(of("--name n1").peer().addressCheck().isOn()).isTrue();
        assertThat(of("--peer-skip-client-san-verification")
                        .peer()
                        .addressCheck()
                        .isOn())
                .isFalse();
    }

    @Test
    void byDefaultAMemberWaitsForALeaderAndComparesHashes() {
        assertThat(of("--name n1").timing().waitsForLeader()).isTrue();
        assertThat(of("--name n1").upkeep().compareEvery()).hasMinutes(5);
        assertThat(of("--name n1 --replica").upkeep().compareEvery()).isZero();
    }

    @Test
    void bootstrapNeedsTheMemberItselfInTheInitialCluster() {
        String others = "--initial-cluster n1=http://127.0.0.1:1,n2=http://127.0.0.1:2";

        assertThatThrownBy(() -> of("--name n3 " + others).peer().verifyBootstrap("n3"))
                .hasMessage("couldn't find local name \"n3\" in the initial cluster configuration");
        assertThatThrownBy(() -> of("--name n1 " + others).peer().verifyBootstrap("n1"))
                .hasMessage("--initial-cluster has n1=http://127.0.0.1:1 but missing from "
                        + "--initial-advertise-peer-urls=http://localhost:2380");
        assertThatThrownBy(() -> of("--initial-cluster default=http://localhost:2380,b=http://localhost:2380")
                        .peer()
                        .verifyBootstrap("default"))
                .hasMessageEndingWith("has duplicate url");
    }

    @Test
    void bootstrapFlagsAreIgnoredWhenDataExists(@TempDir Path directory) throws IOException {
        String slip = "--initial-cluster http://a:1 --data-dir " + directory;
        refuses(slip, 2, "empty URL given for \"http://a:1\"");

        Files.createFile(Files.createDirectory(directory.resolve("member")).resolve("identity"));

        assertThat(of(slip).warnings())
                .containsExactly("ignored because the member already has data: empty URL given for \"http://a:1\"");
        assertThat(of("--peer-auto-tls --listen-peer-urls https://10.0.0.1:2380 --data-dir " + directory)
                        .peer()
                        .isAddressNamed())
                .isFalse();
    }

    /** A member configured for discovery must not bootstrap a cluster of its own. */
    @Test
    void aMemberThatReliesOnDiscoveryDoesNotBootstrapAlone() {
        ServerSettings settings = of("--name n1 --discovery http://d/1");

        assertThat(settings.warnings()).containsExactly("--discovery is accepted and has no effect");
        assertThatThrownBy(() -> settings.peer().verifyBootstrap("n1"))
                .isInstanceOf(StartupException.class)
                .hasMessage("initial cluster unset and no discovery URL found");
    }

    @Test
    void fsyncIsSkippedOnlyOnRequest() {
        assertThat(of("").unsafeNoFsync()).isFalse();
        ServerSettings unsafe = of("--unsafe-no-fsync");
        assertThat(unsafe.unsafeNoFsync()).isTrue();
        assertThat(unsafe.warnings()).singleElement().asString().startsWith("--unsafe-no-fsync: ");
    }

    @Test
    void theLogIsKeptOnlyOnRequest() {
        assertThat(of("").keepLog()).isFalse();
        assertThat(of("--keep-log").keepLog()).isTrue();
    }

    @Test
    void gatesWithoutEffectAreWarnedOf() {
        assertThat(of("--feature-gates=LeaseCheckpoint=true,SetMemberLocalAddr=true,"
                                + "InitialCorruptCheck=true,PriorityRequest=false")
                        .warnings())
                .containsExactly("feature gate SetMemberLocalAddr is accepted and has no effect");
    }

    @Test
    void everyIgnoredOrHonouredFlagAcceptsItsOwnDefault() {
        Flags.bySpellings().forEach((spelling, flag) -> {
            if (!flag.fallback().isEmpty()) {
                flag.kind().checked(flag.fallback());
            }
        });
    }

    @Test
    void kubeadmsCommandLineWithoutTlsIsUnderstood() {
        ServerSettings settings = of("--advertise-client-urls=http://10.0.0.1:2379 --data-dir=/var/lib/etcd "
                + "--feature-gates=InitialCorruptCheck=true --initial-advertise-peer-urls=http://10.0.0.1:2380 "
                + "--initial-cluster=cp=http://10.0.0.1:2380 --listen-client-urls=http://127.0.0.1:2379,"
                + "http://10.0.0.1:2379 --listen-metrics-urls=http://127.0.0.1:2381 "
                + "--listen-peer-urls=http://10.0.0.1:2380 --name=cp --snapshot-count=10000 "
                + "--watch-progress-notify-interval=5s");

        assertThat(settings.warnings()).isEmpty();
        assertThat(EtcdUrl.texts(settings.client().listenUrls()))
                .containsExactly("http://10.0.0.1:2379", "http://127.0.0.1:2379");
        assertThat(EtcdUrl.texts(settings.client().metricsUrls())).containsExactly("http://127.0.0.1:2381");
    }

    @Test
    void anEmptyRetentionTurnsAutoCompactionOff() {
        assertThat(of("--auto-compaction-retention=").autoCompaction()).isEqualTo(of("").autoCompaction());
    }

    @Test
    void theStartupLogShowsNoCredentials() {
        assertThat(of("--discovery-user=alice --discovery-password=secret").flags())
                .containsKey("discovery-token")
                .doesNotContainValue("alice")
                .doesNotContainValue("secret");
    }
}
