package dev.akkad.base.net.http;

import dev.akkad.base.DaemonThreads;
import dev.akkad.base.PendingConnections;
import dev.akkad.base.net.TcpKeepAlive;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A server of plain HTTP/1 whose pages may block: each runs on a worker thread, with the whole body of its request. */
public final class SimpleServer implements AutoCloseable {
    public static final int BODY_BYTES_MAX = 64 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(SimpleServer.class);
    private static final int WORKERS = 4;
    private static final int CONNECTIONS_MAX = 2_048;

    /** Of requests that wait for a worker or run. They stay when their connections close. */
    static final int REQUESTS_MAX = 256;

    /** Of connections that owe a request. Beyond it the oldest is closed, so a probe always gets in. */
    static final int IDLE_MAX = 1_024;

    /** How long a connection may owe a request, however slowly it sends it. */
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    private static final int SWEEP_SECONDS = 5;
    private static final int CONTENT_TOO_LARGE = 413;
    private static final int INTERNAL_ERROR = 500;
    private static final int UNAVAILABLE = 503;

    public interface Pages {
        void serve(Request request);
    }

    /** For the worker thread that serves it. */
    public static final class Request {
        private final HttpExchange exchange;
        private final byte[] body;

        private Request(HttpExchange exchange, byte[] body) {
            this.exchange = exchange;
            this.body = body;
        }

        public RequestHead head() {
            return exchange.head();
        }

        public byte[] body() {
            return body;
        }

        /** Completes when the socket has taken the response, or the client is gone. */
        public CompletableFuture<Void> respond(int status, String contentType, String text) {
            CompletableFuture<Void> sent = new CompletableFuture<>();
            exchange.channel().eventLoop().execute(() -> {
                exchange.onClosed(() -> sent.complete(null));
                if (!text.isEmpty()) {
                    exchange.setHeader("Content-Type", contentType);
                }
                exchange.respond(status, text);
            });
            return sent;
        }
    }

    private final EventLoopGroup loop;
    private final ExecutorService workers;
    private final Semaphore requests = new Semaphore(REQUESTS_MAX);
    private final Pages pages;
    private final Channel listener;

    // On the loop only.
    private final PendingConnections<Channel> idle =
            new PendingConnections<>(new PendingConnections.Limits(IDLE_MAX, IDLE_MAX, 0));
    private int connections;

    /** @param name of its threads */
    public SimpleServer(String name, InetSocketAddress address, Pages pages) throws IOException {
        if (address.isUnresolved()) {
            throw new UnknownHostException("Unresolved address");
        }
        this.loop = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
        this.workers = Executors.newFixedThreadPool(WORKERS, DaemonThreads.factory(name));
        this.pages = pages;
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        this.listener = bound.channel();
        if (!bound.isSuccess()) {
            close();
            throw bound.cause() instanceof IOException refusal ? refusal : new IOException(bound.cause());
        }
        var unused = loop.scheduleWithFixedDelay(this::closeLate, SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) listener.localAddress();
    }

    private void accept(Channel channel) {
        if (connections == CONNECTIONS_MAX) {
            var unused = channel.close();
            return;
        }
        connections++;
        channel.closeFuture().addListener(closed -> {
            connections--;
            idle.remove(channel);
        });
        onIdle(channel);
        Http1Connection.install(TcpKeepAlive.enable(channel), HttpLimits.OF_PAGES, HeadObserver.NONE, this::read);
    }

    private void onIdle(Channel channel) {
        if (channel.isOpen()) {
            idle.add(channel, System.nanoTime()).ifPresent(Connections::close);
        }
    }

    private void closeLate() {
        idle.removeLate(IDLE_NANOS_MAX, System.nanoTime()).forEach(Connections::close);
    }

    private void read(HttpExchange exchange) {
        exchange.outlastHalfClose();
        exchange.readBody(BODY_BYTES_MAX, body -> {
            idle.remove(exchange.channel());
            exchange.onClosed(() -> onIdle(exchange.channel()));
            if (body.length > BODY_BYTES_MAX) {
                refuse(exchange, CONTENT_TOO_LARGE, "at most " + BODY_BYTES_MAX + " bytes");
            } else if (requests.tryAcquire()) {
                workers.execute(() -> serve(new Request(exchange, body)));
            } else {
                refuse(exchange, UNAVAILABLE, "too many requests");
            }
        });
    }

    private static void refuse(HttpExchange exchange, int status, String reason) {
        exchange.setHeader("Content-Type", "text/plain; charset=utf-8").respond(status, reason + "\n");
    }

    private void serve(Request request) {
        try {
            pages.serve(request);
        } catch (RuntimeException e) {
            if (!loop.isShuttingDown()) {
                LOG.warn("cannot answer an HTTP request", e);
                var unused = request.respond(INTERNAL_ERROR, "", "");
            }
        } finally {
            requests.release();
        }
    }

    /** Returns when the port is free. */
    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        workers.shutdownNow();
    }
}
