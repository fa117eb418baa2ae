package dev.akkad.api.port;

import dev.akkad.base.net.http.HeadObserver;
import io.netty.channel.Channel;

/** What a listener serves. Its methods add their handlers to the end of the pipeline, on the connection's loop. */
public interface Site {
    void serveHttp1(PortLoop loop, Channel connection, HeadObserver observer);

    void serveHttp2(PortLoop loop, Channel connection, HeadObserver observer);

    /** Whether a client without TLS may speak HTTP/2, as gRPC's do. */
    default boolean takesPlainHttp2() {
        return true;
    }
}
