package dev.akkad.api.service;

import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcErrors;
import java.util.function.Consumer;

/** Requests that locks and elections make for their client. As in etcd, an error keeps its text but not its code. */
final class InnerCalls {
    /** Before a request is repeated that the member had no room for. */
    static final long OVERLOAD_PAUSE_MILLIS = 200;

    private InnerCalls() {}

    /** Such a request was not executed, and the same one may succeed soon. */
    static boolean isOverload(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused
                && (refused.error() == EtcdError.TOO_MANY_REQUESTS || refused.error() == EtcdError.ANSWERS_TOO_LARGE);
    }

    /** @param onDone called on the loop unless the call has ended; a refusal ends it */
    static <T extends Response> void submit(GrpcCall call, Request request, Class<T> type, Consumer<T> onDone) {
        call.submit(request, call.innerReply(outcome -> {
            if (call.isEnded()) {
                return;
            }
            call.record().trace().onOutcome(outcome);
            if (outcome instanceof Outcome.Done done) {
                onDone.accept(type.cast(done.response()));
            } else if (outcome instanceof Outcome.Refused refused) {
                call.fail(GrpcErrors.textOnly(refused.error().text()));
            }
        }));
    }
}
