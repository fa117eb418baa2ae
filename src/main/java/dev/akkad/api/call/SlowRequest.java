package dev.akkad.api.call;

import com.google.protobuf.MessageLite;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.Origin;
import dev.akkad.machine.wire.RangeWriter;
import dev.akkad.machine.wire.RequestText;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberStatus;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a unary call that took longer than {@code --warning-unary-request-duration}, with etcd's fields and the likely
 * cause.
 */
final class SlowRequest {
    /** Longer requests are not kept for the log. */
    static final int SHOWN_BYTES_MAX = 4096;

    private static final Logger LOG = LoggerFactory.getLogger(SlowRequest.class);
    private static final long UNKNOWN = -1;

    /** @param message null: too long to be shown */
    record CallInfo(String remote, int bytes, @Nullable Bytes message) {}

    private SlowRequest() {}

    /** @param answer a message, a range or an error */
    static void log(Loop loop, GrpcMethod method, CallInfo call, Object answer, long tookNanos) {
        Request request = call.message() == null
                ? null
                : KvRequests.parse(method, call.message().unsafeArray());
        LOG.atWarn()
                .addKeyValue("start time", Instant.now().minusNanos(tookNanos))
                .addKeyValue("time spent", Duration.ofNanos(tookNanos))
                .addKeyValue("remote", call.remote())
                .addKeyValue("response type", "/" + method.service() + "/" + method.name())
                .addKeyValue("request count", requestCount(request))
                .addKeyValue("request size", call.bytes())
                .addKeyValue("response count", responseCount(answer))
                .addKeyValue("response size", responseSize(answer))
                .addKeyValue("request content", request == null ? "" : RequestText.bare(request))
                .addKeyValue("cause", cause(loop.member(), loop.clock().nanos(), tookNanos))
                .log("request stats");
    }

    private static long requestCount(@Nullable Request request) {
        if (request instanceof Request.Txn txn) {
            return (long) txn.success().size() + txn.failure().size();
        }
        return request instanceof Request.Put ? 1 : request == null ? UNKNOWN : 0;
    }

    private static long responseCount(Object answer) {
        if (answer instanceof Response.Range range) {
            return range.count();
        }
        if (answer instanceof DeleteRangeResponse deleted) {
            return deleted.getDeleted();
        }
        if (answer instanceof TxnResponse txn) {
            return txn.getResponsesCount();
        }
        return answer instanceof MessageLite ? 0 : UNKNOWN;
    }

    private static long responseSize(Object answer) {
        if (answer instanceof Response.Range range) {
            return new RangeWriter(new Origin(0, 0, 0), range).size();
        }
        return answer instanceof MessageLite message ? message.getSerializedSize() : 0;
    }

    static String cause(Member member, long nowNanos, long tookNanos) {
        String pauses = member.meters().pauses().during(nowNanos, tookNanos);
        if (!pauses.isEmpty()) {
            return pauses;
        }
        MemberStatus status = member.status();
        if (status.leaderId() == 0) {
            return "no leader";
        }
        return "no long local pause; %d requests pending, %d entries committed but not applied"
                .formatted(
                        status.raft().pending(),
                        Math.max(0, status.raft().committed() - status.raft().applied()));
    }
}
