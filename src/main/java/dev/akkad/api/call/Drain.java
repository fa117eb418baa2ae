package dev.akkad.api.call;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * What one event loop waits for before its port may close: calls that are answered soon, and clients that have yet to
 * hear that they must go elsewhere. Watches and other streams have no end of their own and are not waited for.
 *
 * <p>On the loop only.
 */
public final class Drain {
    private final Set<GracefulClose> untold = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Promise<Void> drained = Promise.promise();
    private int calls;
    private boolean hasBegun;
    private long millisMax;

    void onCallStarted() {
        calls++;
    }

    void onCallEnded() {
        calls--;
        look();
    }

    public void onConnected(GracefulClose connection) {
        untold.add(connection);
        if (hasBegun) {
            connection.begin(millisMax); // it was accepted just before the port stopped listening
        }
    }

    /** The client knows which of its calls are the last ones here, or is gone. */
    void onTold(GracefulClose connection) {
        if (untold.remove(connection)) {
            look();
        }
    }

    /** Completes when nobody is left to wait for; {@code millisMax} is how long the port will wait. */
    public Future<Void> begin(long millisMax) {
        this.millisMax = millisMax;
        hasBegun = true;
        look();
        return drained.future();
    }

    private void look() {
        if (hasBegun && calls == 0 && untold.isEmpty()) {
            drained.tryComplete();
        }
    }
}
