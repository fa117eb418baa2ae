package dev.akkad.member.peer.port;

import dev.akkad.base.SizeLimits;
import dev.akkad.base.tls.BoringSsl;
import dev.akkad.base.tls.ClientHello;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.remote.AddressCheck;
import dev.akkad.member.peer.remote.PeerAddress;
import dev.akkad.member.peer.remote.PeerRejections;
import dev.akkad.member.peer.remote.PeerTraffic;
import dev.akkad.member.peer.remote.PeerUrls;
import dev.akkad.member.peer.remote.RelayedOrigins;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.runtime.time.Clock;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * What all connections of one peer port share.
 *
 * @param channels every open socket, to close them with the port
 * @param lookups for lookups of names, and our own handshakes; rejects a task when too many wait
 * @param handshakes the same for the handshakes of others, which must not delay ours
 * @param payloads allocates and delivers large payloads
 * @param broken called with an {@link Error} on the event loop, after which the member must not go on
 */
record PortContext(
        Greeting self,
        RemoteSettings settings,
        SizeLimits sizes,
        PeerTraffic traffic,
        EventLoop loop,
        ChannelGroup channels,
        Executor lookups,
        Executor handshakes,
        Executor payloads,
        Clock clock,
        PeerRejections rejections,
        AddressCheck addresses,
        RelayedOrigins origins,
        Consumer<Throwable> broken) {

    static BoringSsl boringSsl(TlsContext tls) {
        return tls.boringSsl(List.of(Format.PROTOCOL));
    }

    /** A handler that accepts our protocol name. */
    SslHandler accepting(TlsContext tls, ClientHello hello, String host) {
        SslHandler preferred = boringSsl(tls).accept(hello, host, handshakes);
        return withoutTimeout(preferred != null ? preferred : ofJdk(tls.serverEngine(), Format.PROTOCOL, handshakes));
    }

    /** A handler that offers our protocol name. */
    SslHandler dialling(String url) {
        TlsContext tls = Objects.requireNonNull(settings.tls());
        String host = PeerUrls.serverName(url);
        int port = PeerUrls.isUnix(url) ? 0 : PeerAddress.ofUrl(url).port();
        SslHandler preferred = boringSsl(tls).dial(host, port, lookups);
        return withoutTimeout(
                preferred != null ? preferred : ofJdk(tls.clientEngine(host, port), Format.PROTOCOL, lookups));
    }

    SslHandler acceptingHttp(TlsContext tls) {
        return withoutTimeout(new SslHandler(tls.serverEngine(), handshakes));
    }

    SslHandler diallingHttp(String url) {
        SSLEngine engine = Objects.requireNonNull(settings.tls()).clientEngine(PeerUrls.serverName(url), 0);
        return withoutTimeout(ofJdk(engine, "http/1.1", lookups));
    }

    /** Whether the URL needs TLS and this member has nothing to verify a peer with; logs that. */
    boolean lacksTlsFor(String url) {
        boolean lacks = PeerUrls.isTls(url) && settings.tls() == null;
        if (lacks) {
            rejections.onOutbound(
                    PeerUrls.path(url),
                    new SSLException(
                            "its URL needs TLS: set --peer-trusted-ca-file, --peer-cert-file and --peer-key-file,"
                                    + " or --peer-auto-tls"));
        }
        return lacks;
    }

    /** Runs {@code then} on the loop, unless the dialler is refused for an address that its certificate lacks. */
    void checkAddress(Channel channel, Runnable then) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null
                || !(channel.remoteAddress() instanceof InetSocketAddress origin)
                || addresses.isExempt(tls.engine().getSession())) {
            then.run(); // so a slow name server delays no member
            return;
        }
        SSLSession session = tls.engine().getSession();
        lookups.execute(() -> {
            if (addresses.admits(session, origin)) {
                PeerPort.unlessClosed(loop, then);
            } else {
                var unused = channel.close();
            }
        });
    }

    private static SslHandler ofJdk(SSLEngine engine, String protocol, Executor tasks) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        engine.setSSLParameters(parameters);
        return new SslHandler(engine, tasks);
    }

    /** The connection's own deadline limits its handshake. */
    private static SslHandler withoutTimeout(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    /**
     * Runs work that would hold up the loop on {@code executor}, and passes its result to {@code then} on the loop,
     * unless the channel has closed meanwhile. A failure of either closes the channel.
     */
    <T> void offLoop(Channel channel, Executor executor, Supplier<T> work, Consumer<T> then) {
        try {
            var unused = CompletableFuture.supplyAsync(work, executor)
                    .whenComplete((result, failure) -> PeerPort.unlessClosed(loop, () -> {
                        if (failure != null) {
                            fail(channel, Objects.requireNonNullElse(failure.getCause(), failure));
                        } else if (channel.isActive()) {
                            try {
                                then.accept(result);
                            } catch (RuntimeException | Error e) {
                                fail(channel, e);
                            }
                        } else if (result instanceof SslHandler unwanted) {
                            ReferenceCountUtil.release(unwanted.engine()); // no pipeline will free its native memory
                        }
                    }));
        } catch (RejectedExecutionException e) {
            fail(channel, e);
        }
    }

    /** Registers a connection attempt, and calls {@code then} on the loop once it has succeeded or failed. */
    void await(ChannelFuture attempt, Runnable then) {
        if (attempt.isDone() && !attempt.isSuccess()) {
            // No socket could be made; Netty would report that on a thread of its own.
            PeerPort.unlessClosed(loop, then);
        } else {
            channels.add(attempt.channel());
            attempt.addListener(done -> then.run());
        }
    }

    /** Closes a channel on which something was thrown. Netty catches errors too, which must end the member. */
    void fail(Channel channel, Throwable failure) {
        var unused = channel.close();
        if (failure instanceof Error) {
            broken.accept(failure);
        }
    }

    /** Netty wraps the exceptions of TLS. */
    static @Nullable SSLException tlsFailure(Throwable failure) {
        if (failure instanceof SSLException direct) {
            return direct;
        }
        return failure.getCause() instanceof SSLException cause ? cause : null;
    }
}
