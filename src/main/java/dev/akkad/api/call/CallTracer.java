package dev.akkad.api.call;

import java.util.concurrent.CompletableFuture;

/** Samples and traces the calls of a member. Thread-safe; no method blocks. */
public interface CallTracer {
    /** Returns {@link CallTrace#NONE} if the call is not sampled. */
    CallTrace start(CallRecord call);

    /** Completes when the spans that have ended are sent or lost, which a hanging collector delays. */
    CompletableFuture<Void> shutdown();
}
