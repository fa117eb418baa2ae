package dev.akkad.api.call;

import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.ResponseBudget;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Charges the member's outcome to a call, and passes it to the call's event loop. */
final class CallReply implements Reply<Outcome> {
    private static final Logger LOG = LoggerFactory.getLogger(CallReply.class);

    private final GrpcCall call;
    private final Consumer<Outcome> then;
    private final boolean isRefusable;
    private final boolean outlastsCall;
    private long readNanos;

    /**
     * @param isRefusable whether the request has no effect, so that its response may be dropped for lack of memory
     * @param outlastsCall whether the outcome is wanted even if the call has ended
     */
    CallReply(GrpcCall call, Consumer<Outcome> then, boolean isRefusable, boolean outlastsCall) {
        this.call = call;
        this.then = then;
        this.isRefusable = isRefusable;
        this.outlastsCall = outlastsCall;
    }

    static CallReply endingOnRefusal(GrpcCall call, Consumer<Response> onDone, boolean isRefusable) {
        Consumer<Outcome> then = outcome -> {
            if (outcome instanceof Outcome.Refused refused) {
                call.refuse(refused.error());
            } else {
                onDone.accept(((Outcome.Done) outcome).response());
            }
        };
        return new CallReply(call, then, isRefusable, false);
    }

    @Override
    public boolean isWanted() {
        return outlastsCall || !call.isEnded();
    }

    @Override
    public Reservation reservation() {
        return call.reservation();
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
        ResponseBudget charged = outcome instanceof Outcome.Done done
                ? ResponseBudget.charge(done.response(), reservation(), isRefusable && !isChange(done.response()))
                : null;
        boolean isRefused = outcome instanceof Outcome.Done && charged == null;
        Outcome passed = isRefused ? new Outcome.Refused(EtcdError.ANSWERS_TOO_LARGE) : outcome;
        call.loop().inbox().execute(() -> {
            pass(passed);
            if (charged != null) {
                call.afterSending(charged::giveBack);
            }
        });
    }

    /** The administration's other changes have short responses. */
    private static boolean isChange(Response response) {
        return response instanceof Response.Members;
    }

    private void pass(Outcome outcome) {
        CallRecord record = call.record();
        if (!outlastsCall) {
            record.onOutcome(outcome, readNanos);
        }
        if (!isWanted()) {
            record.account(); // lists that time out are the ones that an operator looks for
            return;
        }
        try {
            then.accept(outcome);
        } catch (RuntimeException broken) {
            LOG.error("cannot build the response to {}/{}", record.service(), record.method(), broken);
            call.fail(GrpcErrors.internal(String.valueOf(broken.getMessage())));
        }
    }
}
