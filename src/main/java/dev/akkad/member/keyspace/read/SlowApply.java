package dev.akkad.member.keyspace.read;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.AnswerSize;
import dev.akkad.machine.wire.Origin;
import dev.akkad.machine.wire.RequestText;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs writes and reads that took longer than {@code --warning-apply-duration}. */
public final class SlowApply {
    private static final Logger LOG = LoggerFactory.getLogger(SlowApply.class);

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final Duration expected;
    private final long expectedNanos;

    public SlowApply(MemberEnvironment env, RaftState raftState) {
        this.env = env;
        this.raftState = raftState;
        this.expected = env.settings().timing().slowApply();
        this.expectedNanos = expected.toNanos();
    }

    /** @param id the request id; of the last request if several were timed together */
    public void applied(long id, Request request, Outcome outcome, long nowNanos, long tookNanos) {
        if (tookNanos > expectedNanos) {
            warn("", RequestText.of(id, request), outcome, nowNanos, tookNanos);
        }
    }

    void read(Request request, Outcome outcome, long nowNanos, long tookNanos) {
        if (tookNanos > expectedNanos) {
            String prefix = request instanceof Request.Range ? "read-only range " : "read-only txn ";
            warn(prefix, RequestText.bare(request), outcome, nowNanos, tookNanos);
        }
    }

    private void warn(String prefix, String request, Outcome outcome, long nowNanos, long tookNanos) {
        env.meters().keys().slowApplies.increment();
        var line = LOG.atWarn()
                .addKeyValue("took", Duration.ofNanos(tookNanos))
                .addKeyValue("expected-duration", expected)
                .addKeyValue("prefix", prefix)
                .addKeyValue("request", request)
                .addKeyValue("response", outcome instanceof Outcome.Done done ? text(done.response()) : "");
        if (outcome instanceof Outcome.Refused refused) {
            line = line.addKeyValue("error", refused.error().text());
        }
        String cause = env.meters().pauses().during(nowNanos, tookNanos);
        line.addKeyValue("cause", cause.isEmpty() ? "its own work" : cause).log("apply request took too long");
    }

    private String text(Response response) {
        Origin origin = new Origin(
                env.settings().clusterId(),
                env.settings().memberId(),
                raftState.view().term());
        if (response instanceof Response.Range range) {
            return "range_response_count:" + (range.kvs().size() + range.parts().keys()) + " size:"
                    + AnswerSize.of(origin, range);
        }
        return response instanceof Response.Done ? "size:0" : "size:" + AnswerSize.of(origin, response);
    }
}
