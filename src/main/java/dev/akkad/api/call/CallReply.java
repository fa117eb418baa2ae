package dev.akkad.api.call;

import dev.akkad.heap.Budget;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.AnswerMemory;
import dev.akkad.member.Reply;
import dev.akkad.wire.GrpcErrors;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the member's outcome to a call's event loop, and accounts for its memory. An error ends the call. */
final class CallReply<T> implements Reply<Outcome> {
    private static final Logger LOG = LoggerFactory.getLogger(CallReply.class);

    enum Kind {
        MESSAGE,
        /** A large one may be rejected, and holds its memory until the client has read it. */
        RANGE,
        /** The same, but never rejected: its reader has cut it to the memory that was left. */
        PAGE
    }

    private final GrpcCall call;
    private final BiConsumer<GrpcCall, T> onDone;
    private final Class<T> type;
    private final Kind kind;
    private long readNanos;

    CallReply(GrpcCall call, BiConsumer<GrpcCall, T> onDone, Class<T> type, Kind kind) {
        this.call = call;
        this.onDone = onDone;
        this.type = type;
        this.kind = kind;
    }

    @Override
    public boolean isWanted() {
        return !call.isEnded();
    }

    @Override
    public void onRead(long nanos) {
        readNanos += nanos;
    }

    @Override
    public String origin() {
        return call.record().origin();
    }

    @Override
    public String connection() {
        return call.record().remote();
    }

    @Override
    public void complete(Outcome outcome) {
        call.onAnswered();
        Inbox inbox = call.loop().inbox();
        long bytes = kind != Kind.MESSAGE
                        && outcome instanceof Outcome.Done done
                        && done.response() instanceof Response.Range range
                ? AnswerMemory.bytes(range)
                : AnswerMemory.bytes(outcome);
        if (bytes <= AnswerMemory.SMALL_BYTES) {
            inbox.execute(() -> onOutcome(outcome));
        } else if (kind == Kind.MESSAGE) {
            // Already in memory, so it cannot be rejected; account for it until it is encoded.
            call.holding().add(Budget.RESPONSES, bytes);
            inbox.execute(() -> onLargeOutcome(outcome, bytes));
        } else if (kind == Kind.PAGE) {
            call.holding().add(Budget.RESPONSES, bytes);
            inbox.execute(() -> onOutcome(outcome));
        } else if (call.loop().member().answers().take(call.holding(), bytes)) {
            inbox.execute(() -> onOutcome(outcome));
        } else {
            inbox.execute(() -> onOutcome(new Outcome.Refused(EtcdError.ANSWERS_TOO_LARGE)));
        }
    }

    private void onLargeOutcome(Outcome outcome, long bytes) {
        try {
            onOutcome(outcome);
        } finally {
            call.holding().add(Budget.RESPONSES, -bytes);
        }
    }

    private void onOutcome(Outcome outcome) {
        CallRecord record = call.record();
        record.onOutcome(outcome, readNanos);
        if (call.isEnded()) {
            record.account(); // lists that time out are the ones that an operator looks for
        } else if (outcome instanceof Outcome.Refused refused) {
            call.refuse(refused.error());
        } else if (outcome instanceof Outcome.Done done) {
            try {
                onDone.accept(call, type.cast(done.response()));
            } catch (RuntimeException broken) {
                LOG.error("cannot build the response to {}/{}", record.service(), record.method(), broken);
                call.fail(GrpcErrors.internal(String.valueOf(broken.getMessage())));
            }
        }
    }
}
