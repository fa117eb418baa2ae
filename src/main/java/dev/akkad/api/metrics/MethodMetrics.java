package dev.akkad.api.metrics;

import dev.akkad.machine.EtcdError;
import dev.akkad.member.meter.Counts;
import dev.akkad.member.meter.Distribution;
import dev.akkad.member.meter.Distributions;
import dev.akkad.wire.GrpcCode;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The {@code grpc_server_*} counters of one method, looked up once and all there from the start, at 0. */
public final class MethodMetrics {
    private static final Set<String> TIMED =
            Set.of("Range", "Put", "DeleteRange", "Txn", "LeaseGrant", "LeaseRevoke", "Alarm");
    /** What never came to be proposed; whatever is refused later counts as carried out, but for reads. */
    private static final Set<GrpcCode> NOT_PROPOSED = EnumSet.of(
            GrpcCode.CANCELLED, GrpcCode.DEADLINE_EXCEEDED, GrpcCode.RESOURCE_EXHAUSTED, GrpcCode.UNAVAILABLE);

    private static final Map<String, String> STREAMS =
            Map.of("etcdserverpb.Watch", "watch", "etcdserverpb.Lease", "lease-keepalive");

    private final CounterDataPoint started;
    private final CounterDataPoint received;
    private final CounterDataPoint sent;
    private final CounterDataPoint[] handled = new CounterDataPoint[GrpcCode.values().length];
    private final @Nullable Distribution handling;
    private final Families families;
    private final boolean isRead;
    private final @Nullable Distribution succeeded;
    private final @Nullable Distribution failed;
    private final @Nullable Promotions promotions;
    private final @Nullable LongAdder streamFailures;

    /**
     * The families, by etcd's names.
     *
     * @param handling seconds by method, null = not wanted
     * @param streamFailures by API, in receiving
     */
    record Families(
            Counter started,
            Counter handled,
            Counter received,
            Counter sent,
            @Nullable Distributions handling,
            Distributions succeeded,
            Distributions failed,
            Promotions promotions,
            Counts streamFailures) {}

    /** Learners that became voters, and those that did not by the reason. */
    record Promotions(LongAdder successes, Counts failures) {}

    /** @param type unary, client_stream, server_stream or bidi_stream */
    MethodMetrics(Families families, String type, String service, String method) {
        this.families = families;
        started = families.started().labelValues(type, service, method);
        received = families.received().labelValues(type, service, method);
        sent = families.sent().labelValues(type, service, method);
        for (GrpcCode code : GrpcCode.values()) {
            handled[code.ordinal()] = families.handled().labelValues(type, service, method, code.spelling());
        }
        Distributions durations = families.handling();
        handling = durations == null ? null : durations.of(type + " " + service + " " + method);
        String request = request(service, method);
        isRead = method.equals("Range");
        succeeded = request == null ? null : families.succeeded().of(request);
        failed = request == null ? null : families.failed().of(request);
        promotions = method.equals("MemberPromote") ? families.promotions() : null;
        String stream = type.equals("unary") ? null : STREAMS.get(service);
        streamFailures = stream == null ? null : families.streamFailures().of(stream);
    }

    /** etcd's name of what it times, null for all that it does not. */
    private static @Nullable String request(String service, String method) {
        if (service.equals("etcdserverpb.Auth")) {
            return method.startsWith("Auth") ? method : "Auth" + method;
        }
        return method.equals("Compact") ? "Compaction" : TIMED.contains(method) ? method : null;
    }

    public void onStarted() {
        started.inc();
    }

    public void onReceived() {
        received.inc();
    }

    public void onSent() {
        sent.inc();
    }

    public void onHandled(GrpcCode code, long tookNanos, boolean isReadOnlyTxn) {
        handled[code.ordinal()].inc();
        Distribution all = handling;
        if (all != null) {
            all.add(tookNanos);
        }
        boolean isSuccess = isRead || isReadOnlyTxn ? code == GrpcCode.OK : !NOT_PROPOSED.contains(code);
        Distribution requests = isSuccess ? succeeded : failed;
        if (isReadOnlyTxn) {
            (isSuccess ? families.succeeded() : families.failed())
                    .of("ReadonlyTxn")
                    .add(tookNanos);
        } else if (requests != null) {
            requests.add(tookNanos);
        }
        if (promotions != null && code == GrpcCode.OK) {
            promotions.successes().increment();
        }
    }

    public void onRefused(EtcdError error) {
        if (promotions != null && error != EtcdError.NOT_LEADER && error != EtcdError.NO_LEADER) {
            promotions.failures().of(error.text()).increment();
        }
    }

    /** What the client sent on a stream could not be read. */
    public void onStreamFailure() {
        if (streamFailures != null) {
            streamFailures.increment();
        }
    }
}
