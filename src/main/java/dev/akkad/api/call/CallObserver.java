package dev.akkad.api.call;

/** Is told of finished calls, on their event loops. It must not block. */
public interface CallObserver {
    /** Asked once, at the start of a call. Only a wanted call keeps its request and reaches {@link #onEnd}. */
    boolean wants(CallRecord call);

    void onEnd(CallRecord call);
}
