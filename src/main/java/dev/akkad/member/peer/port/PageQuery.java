package dev.akkad.member.peer.port;

import dev.akkad.member.peer.remote.PeerUrls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Asks one peer URL for a page, again and again until some peer has answered. Runs on the port's loop. */
final class PageQuery<T> {
    /** An exception counts as no answer. */
    interface Parser<T> {
        T parse(HttpHeaders headers, String body) throws IOException;
    }

    private static final long REPEAT_MILLIS = 300;
    private static final int CONNECT_MILLIS = 2000;
    private static final int BODY_BYTES_MAX = 1 << 20;

    private final PortContext port;
    private final Lookups lookups;
    private final String url;
    private final HttpRequest head;
    private final Parser<T> parser;
    private final Executor parsing;
    private final CompletableFuture<T> answer;
    private int attempts;

    /** @param parsing runs the parser, which must not load Jackson on the loop */
    PageQuery(
            PortContext port,
            String url,
            HttpRequest head,
            Parser<T> parser,
            Executor parsing,
            CompletableFuture<T> answer) {
        this.port = port;
        this.lookups = new Lookups(port);
        this.url = url;
        this.head = head;
        this.parser = parser;
        this.parsing = parsing;
        this.answer = answer;
    }

    void ask() {
        if (!answer.isDone() && !port.lacksTlsFor(url)) {
            lookups.lookUp(url, this::connect);
        }
    }

    private void askLater() {
        var unused = port.loop().schedule(this::ask, REPEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void connect(List<SocketAddress> targets) {
        if (targets.isEmpty()) {
            askLater();
            return;
        }
        SocketAddress target = targets.get(attempts++ % targets.size());
        ChannelFuture attempt = Sockets.client(port.loop(), target)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .option(ChannelOption.AUTO_READ, false) // nothing may be read before TLS is in place
                .handler(new ChannelInboundHandlerAdapter())
                .connect(target);
        port.await(attempt, () -> {
            if (attempt.isSuccess()) {
                connected(attempt.channel());
            } else {
                askLater();
            }
        });
    }

    private void connected(Channel channel) {
        Future<?> deadline = port.loop()
                .schedule(
                        () -> port.fail(channel, new TimeoutException()),
                        IncomingLimits.PATIENCE.toNanos(),
                        TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(closed -> {
            deadline.cancel(false);
            askLater();
        });
        if (PeerUrls.isTls(url)) {
            port.offLoop(channel, port.lookups(), () -> port.diallingHttp(url), tls -> send(channel, tls));
        } else {
            send(channel);
        }
    }

    private void send(Channel channel, ChannelHandler... below) {
        channel.pipeline()
                .addLast(below)
                .addLast(new HttpClientCodec(), new HttpObjectAggregator(BODY_BYTES_MAX), new Reader());
        channel.config().setAutoRead(true);
        FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, head.method(), head.uri());
        request.headers().set(head.headers()).set("Host", PeerUrls.serverName(url));
        var unused = channel.writeAndFlush(request);
    }

    private void parse(Channel channel, HttpHeaders headers, String body) {
        try {
            answer.complete(parser.parse(headers, body));
        } catch (IOException | RuntimeException e) {
            PeerPort.unlessClosed(port.loop(), () -> port.fail(channel, e));
        }
    }

    private final class Reader extends SimpleChannelInboundHandler<FullHttpResponse> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            if (response.status().equals(HttpResponseStatus.OK)
                    && PeerPages.SERVER.equals(response.headers().get("Server"))) {
                HttpHeaders headers = response.headers();
                String body = response.content().toString(StandardCharsets.UTF_8);
                parsing.execute(() -> parse(context.channel(), headers, body));
            }
            var unused = context.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            SSLException refusal = PortContext.tlsFailure(failure);
            if (refusal != null && !answer.isDone()) {
                port.rejections().onOutbound(PeerUrls.path(url), refusal);
            }
            port.fail(context.channel(), failure);
        }
    }
}
