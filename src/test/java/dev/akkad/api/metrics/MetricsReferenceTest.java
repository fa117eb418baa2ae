package dev.akkad.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Manual;
import dev.akkad.MetricsTable;
import dev.akkad.ReferencePage;
import dev.akkad.api.FakeMember;
import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.audit.AuditPolicy;
import dev.akkad.api.audit.AuditStorage;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.LimitMeter;
import dev.akkad.api.limit.LimitRule;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.health.meter.PeerMeters;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.runtime.settings.QueueLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reference lists every metric of a member. A scrape omits metrics without series, so each gets one first. */
final class MetricsReferenceTest {
    private static final Pattern NAME = Pattern.compile("\"((?:akkad|etcd|grpc|jvm|os|process|promhttp)_\\w+)\"");
    /** These depend on the state of the JVM, so the page describes them in its prose. */
    private static final String NOT_GENERATED = "jvm_native_memory_.*|jvm_memory_pool_allocated_bytes_total";

    private static final String ANY = "any";

    private final Metrics metrics = new Metrics(ServerVersion.DEFAULT, new Metrics.Options(true, Duration.ZERO));

    @Test
    void theTablesAreCurrentAndComplete() throws IOException {
        String scrape = scrape();

        for (String part : List.of("akkad", "etcd", "process")) {
            ReferencePage.METRICS.assertCurrent(
                    part, MetricsTable.of(scrape, name -> part(name).equals(part) && !name.matches(NOT_GENERATED)));
        }
        assertThat(namesInTheSources())
                .as("every metric has a series in this test")
                .isNotEmpty()
                .allMatch(name -> scrape.contains(name) || name.matches(NOT_GENERATED));
    }

    private static String part(String metric) {
        return switch (metric.substring(0, metric.indexOf('_'))) {
            case "akkad" -> "akkad";
            case "jvm", "os", "process" -> "process";
            default -> "etcd";
        };
    }

    private static List<String> namesInTheSources() throws IOException {
        Path sources = Path.of("src/main/java", Metrics.class.getPackageName().replace('.', '/'));
        try (Stream<Path> files = Files.list(sources)) {
            return files.flatMap(file -> NAME.matcher(Manual.read(file)).results())
                    .map(match -> match.group(1))
                    .toList();
        }
    }

    private String scrape() {
        try (FakeMember member = new FakeMember();
                AuditLog audit = AuditLog.start(new AuditPolicy(false, List.of()), new NoStorage(), name -> false)) {
            member.status = FakeMember.with(1, false, List.of(new Response.AlarmMember(1, Request.AlarmType.NOSPACE)));
            member.pair = Optional.of(new PairStatus.Healthy());
            addSeries(member.meters());
            metrics.bind(member);
            metrics.bindAudit(audit);
            metrics.listenToCollector(member);
            addFeatures();
            addCalls();
            return new String(metrics.scrape(""), StandardCharsets.UTF_8);
        } finally {
            metrics.close();
        }
    }

    private void addFeatures() {
        LimitMeter limits = new ClientLimits(QueueLimits.forLog(0)).meter();
        limits.count(new LimitRule(ANY, Bytes.EMPTY, 1, 1, 1, 1, false), LimitMeter.Action.REFUSED, ANY, 0);
        metrics.bindLimits(limits, () -> true);
        metrics.bindMailboxes(() -> Map.of(ANY, 0L));
        metrics.bindFronts(() -> true, () -> 0, () -> 0);
        metrics.bindRefusedConnections(() -> 0);
        metrics.bindCluster(List::of);
        metrics.autoCompaction(true);
        metrics.feature(ANY, ANY, true);
    }

    private void addCalls() {
        metrics.method("unary", "etcdserverpb.KV", "Put").onStarted();
        metrics.method("bidi_stream", "etcdserverpb.Watch", "Watch").onStreamFailure();
        metrics.method("unary", "etcdserverpb.Cluster", "MemberPromote").onRefused(EtcdError.UNHEALTHY);
        metrics.onClientRequest("unary", ANY);
        metrics.checks().onCheck("livez", ANY, true);
    }

    private static void addSeries(MemberMeters meters) {
        PeerMeters peers = meters.peers();
        Stream.of(meters.autopilot().steps, meters.autopilot().waits, meters.raft().lives)
                .forEach(counts -> counts.of(ANY).increment());
        Stream.of(peers.sendFailures, peers.receiveFailures, peers.disconnects)
                .forEach(counts -> counts.of(ANY).increment());
        meters.keys().applied.of(ANY).add(1);
        peers.roundTrips.of(ANY).add(1);
        peers.traffic(() -> Map.of(1L, 1L), () -> Map.of(1L, 1L), () -> 0);
        peers.active(ANY, true);
        for (PeerMeters.SnapshotMeters snapshots : List.of(peers.sentSnapshots, peers.receivedSnapshots)) {
            Stream.of(snapshots.successes, snapshots.failures, snapshots.inFlight)
                    .forEach(counts -> counts.of(ANY).increment());
            snapshots.durations.of(ANY).add(1);
        }
    }

    private static final class NoStorage implements AuditStorage {
        @Override
        public void append(byte[] lines) {}

        @Override
        public void sync() {}

        @Override
        public void read(FileReader reader) {}

        @Override
        public void close() {}
    }
}
