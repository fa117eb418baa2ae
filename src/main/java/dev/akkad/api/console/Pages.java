package dev.akkad.api.console;

import dev.akkad.api.port.PortLoop;
import dev.akkad.api.port.Site;
import dev.akkad.base.net.http.HeadObserver;
import dev.akkad.base.net.http.Http1Connection;
import dev.akkad.base.net.http.Http2Codec;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.HttpLimits;
import io.netty.channel.Channel;
import java.util.function.Consumer;

/** Passes each request of a browser to a handler. */
public record Pages(Consumer<HttpExchange> handler) implements Site {
    @Override
    public void serveHttp1(PortLoop unused, Channel connection, HeadObserver observer) {
        Http1Connection.install(connection, HttpLimits.OF_PAGES, observer, handler);
    }

    @Override
    public void serveHttp2(PortLoop unused, Channel connection, HeadObserver observer) {
        Http2Codec.install(connection, HttpLimits.OF_PAGES, observer, handler);
    }

    /** No browser speaks it. */
    @Override
    public boolean takesPlainHttp2() {
        return false;
    }
}
