package dev.akkad.api.call;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * What one event loop waits for before the port closes: the calls in flight, and connections that have not had their
 * final GOAWAY. Watches and keep-alives never end by themselves, so they are not awaited.
 *
 * <p>On the loop only.
 */
public final class Drain {
    private final Set<GracefulClose> awaitingGoAway = Collections.newSetFromMap(new IdentityHashMap<>());
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private int calls;
    private boolean hasBegun;

    void onCallStarted() {
        calls++;
    }

    void onCallEnded() {
        calls--;
        completeIfIdle();
    }

    public void onConnected(GracefulClose connection) {
        awaitingGoAway.add(connection);
    }

    /** The connection has had its final GOAWAY, or is closed. */
    void onFinalGoAway(GracefulClose connection) {
        if (awaitingGoAway.remove(connection)) {
            completeIfIdle();
        }
    }

    /** Completes when nothing is left to wait for. */
    public CompletableFuture<Void> begin() {
        hasBegun = true;
        completeIfIdle();
        return drained;
    }

    private void completeIfIdle() {
        if (hasBegun && calls == 0 && awaitingGoAway.isEmpty()) {
            drained.complete(null);
        }
    }
}
