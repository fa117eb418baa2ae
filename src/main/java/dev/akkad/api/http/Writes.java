package dev.akkad.api.http;

import io.vertx.core.Future;
import java.util.OptionalLong;

/** Counts the writes of one response, and those that the socket has taken. On its event loop. */
final class Writes {
    private long begun;
    private long taken;

    Future<Void> add(Future<Void> write) {
        begun++;
        return write.onComplete(done -> taken++);
    }

    /** See {@link GatewayChannel#writesTaken}. */
    OptionalLong taken() {
        return taken < begun ? OptionalLong.of(taken) : OptionalLong.empty();
    }
}
