package dev.akkad.api.http2;

import io.netty.bootstrap.ServerBootstrap;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.impl.Http1xOrH2CHandler;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.net.impl.ShutdownEvent;
import io.vertx.core.spi.transport.Transport;
import java.lang.reflect.InaccessibleObjectException;

/**
 * Checks the internals of Vert.x and Netty on which the port's guards depend. With another version of either library, a
 * method of ours may override nothing, and the port would then serve without its limits.
 */
public final class LibraryHooks {
    private LibraryHooks() {}

    /** Fails if a hook is gone. Called before anything listens. */
    public static Future<Void> requirePresent() {
        try {
            Transport.class.getMethod("configure", NetServerOptions.class, boolean.class, ServerBootstrap.class);
            ConnectionBase.class.getMethod("channelHandlerContext");
            ShutdownEvent.class.getMethod("timeUnit");
            var unused = Http1xOrH2CHandler.class; // loading it is the check
            EmptyFrames.delegateField();
            return Future.succeededFuture();
        } catch (ReflectiveOperationException | InaccessibleObjectException | LinkageError e) {
            return refusal(e.toString());
        }
    }

    /** Fails unless Vert.x has called {@link GuardedTransport} for this many listeners. */
    public static Future<Void> requireGuarded(Vertx vertx, long listeners) {
        int guarded = ((VertxInternal) vertx).transport() instanceof GuardedTransport.Guarding transport
                ? transport.listeners()
                : 0;
        return guarded >= listeners
                ? Future.succeededFuture()
                : refusal(guarded + " of " + listeners + " listeners are guarded");
    }

    private static Future<Void> refusal(String cause) {
        return Future.failedFuture("akkad's connection guards do not fit this Vert.x or Netty (" + cause
                + "): use the libraries that akkad was built with");
    }
}
