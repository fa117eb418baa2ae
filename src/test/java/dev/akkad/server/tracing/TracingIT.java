package dev.akkad.server.tracing;

import static dev.akkad.server.config.TracingSettings.RATE_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.api.GrpcClient;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.server.tracing.SpanCollector.Behaviour;
import dev.akkad.server.tracing.SpanCollector.Received;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members are processes, because a kill within this JVM would leave the threads of the SDK running. */
@AsProcesses
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@SharesTheMachine
final class TracingIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String CALLER = "b7ad6b7169203331";
    private static final String SAMPLED = "00-" + TRACE + "-" + CALLER + "-01";
    private static final String UNSAMPLED = "00-" + TRACE + "-" + CALLER + "-00";
    private static final String PUT = "etcdserverpb.KV/Put";
    private static final String WATCH = "etcdserverpb.Watch/Watch";

    private static final List<String> SPANS = """
            Lease/LeaseGrant OK
            Lease/LeaseGrant > lease_grant {id=7, ttl=600}
            KV/Put OK
            KV/Put > put {key=a}
            KV/Range OK
            KV/Range > range {count_only=false, keys_only=true, limit=50, range_begin=a, range_end=b, rev=2}
            KV/RangeStream OK
            KV/RangeStream > range_streaming {count_only=false, limit=50, range_begin=a, range_end=b, rev=2}
            KV/Txn OK
            KV/Txn > txn {compare_first_key=, compare_len=0, failure_len=0, read_only=false, \
            success_first_key=, success_first_lease=-1, success_first_type=txn, success_len=1}
            KV/Txn OK
            KV/Txn > txn {compare_first_key=, compare_len=0, failure_len=1, read_only=true, \
            success_first_key=, success_first_lease=-1, success_first_type=, success_len=0}
            KV/Txn OK
            KV/Txn > txn {compare_first_key=a, compare_len=1, failure_len=1, read_only=false, \
            success_first_key=b, success_first_lease=7, success_first_type=put, success_len=1}
            KV/DeleteRange OK
            KV/DeleteRange > delete_range {range_begin=a, range_end=b}
            KV/Compact OK
            KV/Compact > compact {is_physical=true, rev=2}
            Watch/Watch CANCELLED
            Watch/Watch > watch {fragment=false, key=a, prev_kv=true, progress_notify=false, range_end=b, start_rev=99}
            Lease/LeaseKeepAlive OK
            Lease/LeaseKeepAlive > lease_renew {id=7}
            Lease/LeaseRevoke OK
            Lease/LeaseRevoke > lease_revoke {id=7}
            Auth/Authenticate FAILED_PRECONDITION
            Election/Leader UNKNOWN election: no leader
            Election/Leader > range {count_only=false, keys_only=false, limit=1, range_begin=a/, range_end=a0, rev=0}
            """.lines().toList();

    @AutoClose
    private final SpanCollector collector = new SpanCollector();

    TracingIT() throws IOException {}

    @Test
    @Group.Monitoring
    void aSampledCallerGetsEtcdsSpans() throws InterruptedException {
        assertSpans(Program.AKKAD);
    }

    @Test
    @Group.Monitoring
    void etcdSendsTheSameSpans() throws InterruptedException {
        assumeFalse(Judges.isEtcd35(), "without Go, as bin/check --without-go");
        assertSpans(Program.ETCD);
    }

    private void assertSpans(Program program) throws InterruptedException {
        try (TestCluster cluster = TestCluster.create(program, 1, collector.flags(0))) {
            cluster.member(0).flags("--distributed-tracing-service-name=store", "--distributed-tracing-instance-id=i1");
            put(cluster.started(), "", "without a caller");
            try (GrpcClient client = client(cluster, SAMPLED)
                    .withHeader("tracestate", "vendor=1")
                    .withHeader("token", TracedCalls.SECRET)) {
                TracedCalls.make(client);
            }
            Eventually.holds("the spans arrive", LIMIT, () -> collector.spans().size() >= SPANS.size());
        }

        assertThat(collector.spans())
                .map(span -> describe(span).replaceFirst("^\\w+pb\\.", ""))
                .containsExactlyInAnyOrderElementsOf(SPANS);
        assertThat(collector.spans()).allSatisfy(span -> {
            assertThat(span.trace()).isEqualTo(TRACE);
            assertThat(span.span().getTraceState()).isEqualTo("vendor=1");
            assertThat(span.resource())
                    .containsEntry("service.name", "store")
                    .containsEntry("service.instance.id", "i1");
            assertThat(span.toString()).doesNotContain(TracedCalls.SECRET);
        });
    }

    private String describe(Received span) {
        if (span.span().getKind() == SpanKind.SPAN_KIND_INTERNAL) {
            return collector.parentOf(span).map(Received::name).orElse("") + " > " + span.name() + " "
                    + span.attributes();
        }
        assertThat(span.span().getKind()).isEqualTo(SpanKind.SPAN_KIND_SERVER);
        assertThat(span.parent()).isEqualTo(CALLER);
        assertThat(span.attributes()).containsEntry("rpc.system.name", "grpc").containsEntry("rpc.method", span.name());
        String error = span.span().getStatus().getMessage();
        return (span.name() + " " + span.attributes().get("rpc.response.status_code") + " " + error).strip();
    }

    @Test
    @Group.Monitoring
    void theRateDecidesWithoutAValidCaller() {
        try (TestCluster cluster = TestCluster.create(1, collector.flags(RATE_MAX))) {
            cluster.member(0).flags("--warning-unary-request-duration=1ns");
            put(cluster.started(), UNSAMPLED, "declined");
            put(cluster, "", "no caller");

            put(cluster, "00-nonsense", "invalid caller");
            put(cluster, "", "\u00ff" + "k".repeat(100_000));
            Eventually.holds(
                    "the spans arrive", LIMIT, () -> collector.named(PUT).size() >= 3);
        }

        assertThat(collector.named("put"))
                .map(span -> span.attributes().get("key"))
                .containsExactly("no caller", "invalid caller", "\ufffd" + "k".repeat(255));
        assertThat(collector.named(PUT)).map(Received::parent).containsExactly("", "", "");
        assertThat(collector.named(PUT).get(0).attributes())
                .containsEntry("akkad.client", "127.0.0.1")
                .containsEntry("akkad.revision", 3L)
                .containsKeys("akkad.remote", "akkad.sent_bytes", "akkad.slow_cause");
    }

    @Test
    @Group.Monitoring
    void aShutdownSendsTheRemainingSpans() throws InterruptedException {
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.getDefaultInstance())
                .build();
        try (TestCluster cluster = TestCluster.of(1, collector.flags(0));
                GrpcClient client = client(cluster, SAMPLED)) {
            var watch = client.stream(WATCH, create, WatchResponse.getDefaultInstance());
            watch.send(create);
            watch.next();
            Eventually.holds(
                    "the exporter is connected",
                    LIMIT,
                    () -> !collector.named("watch").isEmpty());
            put(cluster, SAMPLED, "last");

            assertThat(cluster.member(0).terminate(LIMIT)).isZero();
        }

        assertThat(collector.spans()).map(Received::name).containsExactlyInAnyOrder("watch", WATCH, "put", PUT);
    }

    @Test
    @Group.Monitoring
    void aHangingCollectorHoldsUpNeitherCallsNorShutdown() {
        collector.behave(Behaviour.HANG);
        try (TestCluster cluster = TestCluster.of(1, collector.flags(RATE_MAX))) {
            overfillTheQueue(cluster);
            Eventually.holds(
                    "drops are logged", LIMIT, () -> cluster.member(0).log().contains("the queue is full"));

            assertThat(cluster.member(0).terminate(LIMIT)).isZero();
            assertThat(cluster.member(0).log())
                    .contains("before the collector has confirmed")
                    .doesNotContain("did not stop in time");
        }
    }

    @Test
    @Group.Monitoring
    void aDeadCollectorCostsOneLineOfTheLog() {
        try (TestCluster cluster = TestCluster.of(1, collector.flags(RATE_MAX))) {
            collector.close();
            overfillTheQueue(cluster);
            Eventually.holds(
                    "it is logged", LIMIT, () -> cluster.member(0).log().contains("tracing: Failed"));

            assertThat(cluster.member(0).terminate(LIMIT)).isZero();
            assertThat(cluster.member(0).log())
                    .containsOnlyOnce("Failed to export")
                    .doesNotContain("\tat ");
        }
    }

    @Test
    @Group.Monitoring
    void tracingResumesAfterRefusals() {
        collector.behave(Behaviour.REFUSE);
        try (TestCluster cluster = TestCluster.of(1, collector.flags(RATE_MAX))) {
            overfillTheQueue(cluster);
            Eventually.holds(
                    "it is logged", LIMIT, () -> cluster.member(0).log().contains("unknown tenant"));
            collector.behave(Behaviour.ACCEPT);

            Eventually.holds("new spans arrive", LIMIT, () -> {
                put(cluster, "", "later");
                return !collector.named(PUT).isEmpty();
            });
            assertThat(cluster.member(0).log()).containsOnlyOnce("unknown tenant");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Group.Monitoring
    void theLibrariesAreLoadedOnlyWithTheFlag(boolean isEnabled) throws IOException {
        try (TestCluster cluster = TestCluster.create(1, collector.flags(RATE_MAX))) {
            Path classes = cluster.directory().resolve("classes.log");
            cluster.member(0)
                    .flags("--enable-distributed-tracing=" + isEnabled)
                    .environment("AKKAD_JAVA_OPTS", "-Xmx256m -Xlog:class+load=info:file=" + classes);
            put(cluster.started(), SAMPLED, "k");

            String loaded = Files.readString(classes);
            assertThat(List.of("dev.akkad.server.tracing.", "io.opentelemetry.", "okhttp3.", "kotlin."))
                    .allMatch(name -> loaded.contains(name) == isEnabled);
        }
    }

    /** It holds 2,048 spans, and a batch 512. */
    private static void overfillTheQueue(TestCluster cluster) {
        LeaseKeepAliveRequest renew =
                LeaseKeepAliveRequest.newBuilder().setID(7).build();
        try (GrpcClient client = client(cluster, "")) {
            var renewals = client.stream(
                    "etcdserverpb.Lease/LeaseKeepAlive", renew, LeaseKeepAliveResponse.getDefaultInstance());
            Collections.nCopies(5000, renew).forEach(renewals::send);
            renewals.halfClose();
            assertThat(renewals.end().isOk()).isTrue();
            assertThat(renewals.responses).hasSize(5000);
        }
    }

    private static void put(TestCluster cluster, String traceparent, String key) {
        try (GrpcClient client = client(cluster, traceparent)) {
            TracedCalls.put(client, ByteString.copyFrom(key, StandardCharsets.ISO_8859_1));
        }
    }

    private static GrpcClient client(TestCluster cluster, String traceparent) {
        GrpcClient client = new GrpcClient(cluster.member(0).clientPort());
        return traceparent.isEmpty() ? client : client.withHeader("traceparent", traceparent);
    }
}
