package dev.akkad.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.member.runtime.settings.MemberSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What zero, empty, negative and very large values mean. */
final class EdgeValuesTest {
    private static ServerSettings of(String flags) {
        return ServerSettings.of(List.of(flags.split(" ", -1)), Map.of());
    }

    private static List<Object> effect(String flags) {
        ServerSettings all = of(flags);
        return List.of(
                all.peer(), all.client(), all.limits(), all.timing(), all.autoCompaction(), all.upkeep(), all.log());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --max-concurrent-streams=0 | --
        --snapshot-catchup-entries=0 | --
        --warning-unary-request-duration=0 | --
        --metrics= --log-level= --log-format= | --
        --metrics=none | --
        --listen-peer-urls= --initial-advertise-peer-urls= | --
        --listen-client-urls= --advertise-client-urls= | --
        --grpc-keepalive-interval=-1s | --grpc-keepalive-interval=0
        --grpc-keepalive-min-time=-1s | --grpc-keepalive-min-time=0
        --max-txn-ops=18446744073709551615 | --max-txn-ops=2147483647
        --max-learners=4294967296 | --max-learners=2147483647
        --max-request-bytes=4294967296 | --max-request-bytes=1GiB
        --auto-compaction-retention=+5 | --auto-compaction-retention=5h
        --auto-compaction-retention=1ns | --auto-compaction-retention=1ms
        --advertise-client-urls=unix:/run/etcd | --advertise-client-urls=unix:///run/etcd
        --log-outputs=file:///var/log/etcd | --log-outputs=/var/log/etcd
        --force --name=a -v | --name=a
        --name=a --initial-cluster=default=http://localhost:2380 | --name=a
        --feature-gates=LeaseCheckpoint=true --feature-gates=AllBeta=true | --feature-gates=LeaseCheckpoint=true
        """)
    void meansTheSameAs(String unusual, String plain) {
        assertThat(effect(unusual)).isEqualTo(effect(plain));
    }

    @Test
    void zeroOperationsAndANegativePauseAreNotTheDefaults() {
        assertThat(of("--max-txn-ops=0").limits().txnOpsMax()).isZero();
        assertThat(of("--compaction-sleep-interval=-1s").upkeep().compactionPause())
                .isZero();
    }

    @Test
    void theLargestValuesDoNotOverflow() {
        ServerSettings settings = of("--snapshot-count=N --snapshot-catchup-entries=N --auto-compaction-retention=N"
                .concat(" --bootstrap-defrag-threshold-megabytes=N --watch-progress-notify-interval=Nns")
                .replace("N", Long.toString(Long.MAX_VALUE)));
        MemberSettings.Limits limits = settings.limits();

        assertThat(List.of(
                        limits.snapshotEntries() + limits.catchUpEntries(),
                        settings.autoCompaction().retention(),
                        settings.upkeep().defragmentAbove(),
                        2 * settings.timing().watchProgressNotify().toNanos()))
                .allMatch(value -> value > 1L << 40);
        assertThatThrownBy(() -> of("--heartbeat-interval=" + Long.MAX_VALUE / 4))
                .hasMessageContaining("5 times");
    }

    @Test
    void aDurationInRevisionModeCountsAsItsNanoseconds() {
        ServerSettings settings = of("--auto-compaction-mode=revision --auto-compaction-retention=5m");

        assertThat(settings.autoCompaction().retention())
                .isEqualTo(Duration.ofMinutes(5).toNanos());
        assertThat(settings.warnings()).singleElement().asString().contains("keeps 300000000000 revisions");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETCD_VERSION", "ETCD_ENABLE_V2", "ETCD_DEBUG", "ETCD_EXPERIMENTAL_MAX_LEARNERS"})
    void aVariableThatEtcdDoesNotReadGetsAWarningWithoutItsValue(String variable) {
        assertThat(ServerSettings.of(List.of(), Map.of(variable, "hunter2")).warnings())
                .singleElement()
                .asString()
                .contains(variable)
                .doesNotContain("hunter2");
    }

    @Test
    void flagsWithoutEffectAreQuietAtTheirDefaults() {
        assertThat(of("--max-wals=0x5 --enable-pprof=0 --downgrade-check-time=5000ms --logger=zap"
                                + " --v2-deprecation=write-only --discovery-fallback=exit")
                        .warnings())
                .isEmpty();
    }

    @Test
    void aDisabledCipherSuiteIsLeftOutIfAnotherRemains() {
        String weak = "TLS_RSA_WITH_3DES_EDE_CBC_SHA";
        String strong = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
        ServerSettings settings =
                of("--auto-tls --listen-metrics-urls=https://127.0.0.1:1 --cipher-suites=" + weak + "," + strong);

        assertThat(settings.security().client().settings().protocols().suites())
                .contains(strong)
                .doesNotContain(weak);
        assertThat(settings.warnings()).singleElement().asString().contains(weak);
    }

    @Test
    void raftTimeOutsCountAboveFiveSeconds() {
        assertThat(of("--raft-read-timeout=1s").timing().peerSilence()).isZero();
        assertThat(of("--raft-read-timeout=9s --raft-write-timeout=20s")
                        .timing()
                        .peerSilence())
                .hasSeconds(20);
    }
}
