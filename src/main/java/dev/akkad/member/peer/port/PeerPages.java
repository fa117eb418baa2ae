package dev.akkad.member.peer.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.EtcdVersion;
import dev.akkad.base.net.http.HeadObserver;
import dev.akkad.base.net.http.HttpLimits;
import dev.akkad.base.net.http.RequestDecoder;
import dev.akkad.base.tls.Origins;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.join.JoinHandler;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.member.peer.remote.PeerUrls;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/** Answers {@code GET /version} and {@code GET /members} as etcd's peer port does, and joiners; once per connection. */
final class PeerPages {
    static final String MEMBERS = "/members";
    static final String VERSION = "/version";
    static final String CLUSTER_ID = "X-Etcd-Cluster-Id";
    static final String MEMBER_ID = "X-Akkad-Member-Id";
    static final String HISTORY = "X-Akkad-History";
    static final String SNAPSHOT = "X-Akkad-Snapshot";
    static final String ACTIVITY = "X-Akkad-Activity";
    static final String UPTIME = "X-Akkad-Uptime-Nanos";
    /** The {@code Server} header, without which a member could try to join a cluster of etcd. */
    static final String SERVER = "akkad";

    /** An unidentified connection may hold little. */
    private static final HttpLimits LIMITS = HttpLimits.OF_PAGES.withLineBytes(4 << 10);

    private final PortContext port;
    private final long openedNanos;
    private volatile Supplier<List<MemberRecord>> members = List::of;
    private volatile Supplier<String> clusterVersion = () -> "";

    private volatile Supplier<Sighting.Standing> standing =
            () -> new Sighting.Standing(Lineage.UNKNOWN, Sighting.Activity.STARTING);
    private volatile JoinHandler joins = JoinHandler.STARTING;

    PeerPages(PortContext port) {
        this.port = port;
        this.openedNanos = port.clock().monotonicNanos();
    }

    long uptimeNanos() {
        return port.clock().monotonicNanos() - openedNanos;
    }

    void show(Supplier<List<MemberRecord>> members, Supplier<String> clusterVersion) {
        this.members = members;
        this.clusterVersion = clusterVersion;
    }

    void tell(Supplier<Sighting.Standing> own) {
        standing = own;
    }

    void answerJoins(JoinHandler handler) {
        joins = handler;
    }

    /** For one connection, which stays within the limits of an unidentified one. */
    ChannelHandler[] handlers() {
        return new ChannelHandler[] {
            new RequestDecoder(LIMITS, HeadObserver.NONE), new HttpResponseEncoder(), new Exchange()
        };
    }

    private FullHttpResponse answer(HttpRequest request) {
        if (request.decoderResult().isFailure()) {
            return text(HttpResponseStatus.BAD_REQUEST, "400 Bad Request");
        }
        String path = new QueryStringDecoder(request.uri()).rawPath();
        if (!path.equals(MEMBERS) && !path.equals(VERSION)) {
            return text(HttpResponseStatus.NOT_FOUND, "404 page not found\n");
        }
        if (!request.method().equals(HttpMethod.GET)) {
            FullHttpResponse refusal = text(HttpResponseStatus.METHOD_NOT_ALLOWED, "Method Not Allowed\n");
            refusal.headers().set("Allow", "GET");
            return refusal;
        }
        return path.equals(MEMBERS) ? members() : version();
    }

    private FullHttpResponse version() {
        FullHttpResponse response = json(EtcdVersion.json(EtcdVersion.RELEASE, clusterVersion.get()));
        response.headers()
                .set(CLUSTER_ID, Long.toHexString(port.self().clusterId()))
                .set(MEMBER_ID, Long.toHexString(port.self().memberId()))
                .set(UPTIME, uptimeNanos());
        return response;
    }

    private FullHttpResponse members() {
        List<MemberRecord> known = members.get();
        if (known.isEmpty()) {
            return text(HttpResponseStatus.SERVICE_UNAVAILABLE, "the member is starting\n");
        }
        FullHttpResponse response = json(MembersJson.encode(known));
        Sighting.Standing own = standing.get();
        response.headers()
                .set(CLUSTER_ID, Long.toHexString(port.self().clusterId()))
                .set(MEMBER_ID, Long.toHexString(port.self().memberId()))
                .set(HISTORY, Long.toHexString(own.history().id()))
                .set(SNAPSHOT, Long.toHexString(own.history().snapshot()))
                .set(ACTIVITY, own.activity().name());
        return response;
    }

    private static FullHttpResponse json(String body) {
        return response(HttpResponseStatus.OK, "application/json", body);
    }

    private static FullHttpResponse text(HttpResponseStatus status, String body) {
        return response(status, "text/plain; charset=utf-8", body);
    }

    private static FullHttpResponse response(HttpResponseStatus status, String type, String body) {
        byte[] bytes = body.getBytes(UTF_8);
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(bytes));
        response.headers()
                .set("Content-Type", type)
                .set("Content-Length", bytes.length)
                .set("Connection", "close")
                .set("Server", SERVER);
        return response;
    }

    private final class Exchange extends SimpleChannelInboundHandler<HttpObject> {
        private boolean isAsked;

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
            if (message instanceof HttpRequest request && !isAsked) {
                isAsked = true;
                respond(context.channel(), request);
            }
        }

        /** The first answer loads Jackson, which would delay heartbeats. */
        private void respond(Channel channel, HttpRequest request) {
            if (request.method().equals(HttpMethod.PUT) && request.uri().equals(JoinJson.PATH)) {
                port.offLoop(
                        channel,
                        port.handshakes(),
                        () -> JoinJson.request(request.headers().get(JoinJson.HEADER, "")),
                        join -> respond(channel, join));
            } else {
                port.checkAddress(
                        channel,
                        () -> send(channel, () -> {
                            FullHttpResponse response = answer(request);
                            return request.method().equals(HttpMethod.HEAD)
                                    ? response.replace(Unpooled.EMPTY_BUFFER)
                                    : response;
                        }));
            }
        }

        private void respond(Channel channel, Optional<JoinRequest> request) {
            if (request.isEmpty()) {
                port.checkAddress(
                        channel, () -> send(channel, () -> text(HttpResponseStatus.BAD_REQUEST, "400 Bad Request")));
                return;
            }
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            boolean isCertified = tls != null
                    && port.settings().verifiesPeers()
                    && request.get().peerUrls().stream()
                            .allMatch(url -> Origins.names(tls.engine().getSession(), PeerUrls.serverName(url)));
            Runnable ask = () -> joins.handle(
                    request.get(),
                    isCertified,
                    answer -> PeerPort.unlessClosed(
                            port.loop(), () -> send(channel, () -> json(JoinJson.encode(answer)))));
            if (isCertified && request.get().summons() == null) {
                // A joiner is admitted only if it is found at those URLs, which proves more than its address does.
                ask.run();
            } else {
                port.checkAddress(channel, ask);
            }
        }

        private void send(Channel channel, Supplier<FullHttpResponse> answer) {
            port.offLoop(
                    channel,
                    port.handshakes(),
                    answer,
                    response -> channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            SSLException refusal = PortContext.tlsFailure(failure);
            if (refusal != null && !isAsked) {
                port.rejections().onInbound(context.channel().remoteAddress(), refusal);
            }
            port.fail(context.channel(), failure);
        }
    }
}
