package dev.akkad.api.metrics;

import static dev.akkad.api.metrics.MetricFamilies.SECONDS;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.member.health.meter.Counts;
import dev.akkad.member.health.meter.Distribution;
import dev.akkad.member.health.meter.Distributions;
import dev.akkad.member.health.meter.Latencies;
import dev.akkad.member.health.meter.PortMeters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The {@code grpc_server_*} counters of one method. As in etcd, all series exist from the start, at 0. */
public final class MethodMetrics {
    private static final Set<String> TIMED =
            Set.of("Range", "Put", "DeleteRange", "Txn", "LeaseGrant", "LeaseRevoke", "Alarm");
    /** A write that ends with one of these failed. Any other error came from applying it, which etcd calls success. */
    private static final Set<GrpcCode> NOT_PROPOSED = EnumSet.of(
            GrpcCode.CANCELLED, GrpcCode.DEADLINE_EXCEEDED, GrpcCode.RESOURCE_EXHAUSTED, GrpcCode.UNAVAILABLE);

    private static final Map<String, String> STREAMS =
            Map.of("etcdserverpb.Watch", "watch", "etcdserverpb.Lease", "lease-keepalive");

    private static final long[] HANDLING_MILLIS = {5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000};

    private final String[] labels;
    private final LongAdder started = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final LongAdder[] handled = new LongAdder[GrpcCode.values().length];
    private final @Nullable Distribution handling;
    private final Shared shared;
    private final boolean isRead;
    private final boolean isPromotion;
    private final @Nullable Distribution succeeded;
    private final @Nullable Distribution failed;
    private final @Nullable LongAdder streamFailures;

    /** The series that are not labelled by gRPC method. */
    static final class Shared {
        private static final long FIRST_LATENCY_NANOS = 1_000_000;
        private static final int LATENCY_BUCKETS = 14;

        private final Distributions succeeded = new Distributions(Shared::latencies);
        private final Distributions failed = new Distributions(Shared::latencies);
        /** Finer than etcd's histograms, which begin at a millisecond. */
        private final Distribution latencies = Latencies.distribution();

        private final LongAdder promotions = new LongAdder();
        private final Counts promotionFailures = new Counts();
        private final Counts streamFailures = new Counts();

        private final List<MethodMetrics> methods = new CopyOnWriteArrayList<>();

        PortMeters.Calls totals() {
            long ended = 0;
            long errors = 0;
            for (MethodMetrics method : methods) {
                for (int code = 0; code < method.handled.length; code++) {
                    long calls = method.handled[code].sum();
                    ended += calls;
                    errors += code == GrpcCode.OK.ordinal() || code == GrpcCode.CANCELLED.ordinal() ? 0 : calls;
                }
            }
            List<Distribution> timed = new ArrayList<>(succeeded.all().values());
            timed.addAll(failed.all().values());
            return new PortMeters.Calls(
                    ended,
                    errors,
                    timed.stream().mapToLong(Distribution::count).sum(),
                    timed.stream().mapToLong(Distribution::sum).sum(),
                    Latencies.of(latencies));
        }

        void add(MethodMetrics method) {
            methods.add(method);
        }

        private static Distribution latencies() {
            return Distribution.doubling(FIRST_LATENCY_NANOS, LATENCY_BUCKETS);
        }

        void write(MetricFamilies families) {
            MetricFamilies.Family durations = families.histograms(
                    "etcd_server_request_duration_seconds", "Seconds until a request was answered.");
            Map.of("true", succeeded, "false", failed)
                    .forEach((success, byType) -> byType.all()
                            .forEach((type, values) ->
                                    durations.addHistogram(SECONDS, values, "type", type, "success", success)));
            families.counter("etcd_server_learner_promote_successes", "Learners that became voters.", promotions);
            families.counters(
                    "etcd_server_learner_promote_failures",
                    "Learners that could not become voters.",
                    "Reason",
                    promotionFailures.all());
            MetricFamilies.Family streams = families.counters(
                    "etcd_network_server_stream_failures_total",
                    "Streams on which a client's message could not be parsed.");
            streamFailures.all().forEach((api, count) -> streams.add(count, "Type", "receive", "API", api));
        }
    }

    /** @param type unary, client_stream, server_stream or bidi_stream */
    MethodMetrics(Shared shared, boolean extensive, String type, String service, String method) {
        this.shared = shared;
        labels = new String[] {"grpc_type", type, "grpc_service", service, "grpc_method", method};
        Arrays.setAll(handled, code -> new LongAdder());
        handling = extensive
                ? Distribution.of(Arrays.stream(HANDLING_MILLIS)
                        .map(TimeUnit.MILLISECONDS::toNanos)
                        .toArray())
                : null;
        String request = request(service, method);
        isRead = method.equals("Range");
        isPromotion = method.equals("MemberPromote");
        succeeded = request == null ? null : shared.succeeded.of(request);
        failed = request == null ? null : shared.failed.of(request);
        String stream = type.equals("unary") ? null : STREAMS.get(service);
        streamFailures = stream == null ? null : shared.streamFailures.of(stream);
    }

    void write(MetricFamilies families) {
        families.counter("grpc_server_started_total", "Calls started.", started, labels);
        families.counter("grpc_server_msg_received_total", "Messages received.", received, labels);
        families.counter("grpc_server_msg_sent_total", "Messages sent.", sent, labels);
        String[] withCode = Arrays.copyOf(labels, labels.length + 2);
        withCode[labels.length] = "grpc_code";
        for (GrpcCode code : GrpcCode.values()) {
            withCode[labels.length + 1] = code.spelling();
            families.counter("grpc_server_handled_total", "Calls ended.", handled[code.ordinal()], withCode);
        }
        if (handling != null) {
            families.histogram(
                    "grpc_server_handling_seconds", "Seconds until a call was answered.", SECONDS, handling, labels);
        }
    }

    /** The {@code type} label under which etcd times this method; null if it does not. */
    private static @Nullable String request(String service, String method) {
        if (service.equals("etcdserverpb.Auth")) {
            return method.startsWith("Auth") ? method : "Auth" + method;
        }
        return method.equals("Compact") ? "Compaction" : TIMED.contains(method) ? method : null;
    }

    public void onStarted() {
        started.increment();
    }

    public void onReceived() {
        received.increment();
    }

    public void onSent() {
        sent.increment();
    }

    public void onHandled(GrpcCode code, long tookNanos, boolean isReadOnlyTxn) {
        handled[code.ordinal()].increment();
        Distribution all = handling;
        if (all != null) {
            all.add(tookNanos);
        }
        boolean isSuccess = isRead || isReadOnlyTxn ? code == GrpcCode.OK : !NOT_PROPOSED.contains(code);
        Distribution requests = isSuccess ? succeeded : failed;
        if (isReadOnlyTxn) {
            (isSuccess ? shared.succeeded : shared.failed).of("ReadonlyTxn").add(tookNanos);
        } else if (requests != null) {
            requests.add(tookNanos);
        }
        if (requests != null) {
            shared.latencies.add(tookNanos);
        }
        if (isPromotion && code == GrpcCode.OK) {
            shared.promotions.increment();
        }
    }

    public void onRefused(EtcdError error) {
        if (isPromotion && error != EtcdError.NOT_LEADER && error != EtcdError.NO_LEADER) {
            shared.promotionFailures.of(error.text()).increment();
        }
    }

    /** A message that the client sent on a stream could not be parsed. */
    public void onStreamFailure() {
        if (streamFailures != null) {
            streamFailures.increment();
        }
    }
}
