package dev.akkad.api.http;

import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.impl.ConnectionBase;

/** Accepts what Go's server accepts from a probe such as {@code printf 'GET /health HTTP/1.0\n\n' | nc}. */
public final class HandWrittenProbes {
    private HandWrittenProbes() {}

    /** Netty has this only per process, and reads it once. The lines of a chunked body stay strict, as in Go. */
    public static void acceptBareLineFeeds() {
        System.setProperty("io.netty.handler.codec.http.defaultStrictLineParsing", "false");
    }

    /** Keeps the connection until the page is sent, although the client closes its sending side. */
    static void outlastHalfClose(HttpServerRequest request) {
        if (request.version() != HttpVersion.HTTP_2
                && request.connection() instanceof ConnectionBase base
                && base.channel() instanceof DuplexChannel channel) {
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            request.response()
                    .bodyEndHandler(sent -> channel.eventLoop().execute(() -> {
                        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
                        if (channel.isInputShutdown()) {
                            var unused = request.connection().close();
                        }
                    }));
        }
    }
}
