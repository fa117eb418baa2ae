package dev.akkad.api.port;

import dev.akkad.api.call.ListenAddress;
import dev.akkad.base.LogThrottle;
import dev.akkad.base.net.TcpKeepAlive;
import dev.akkad.base.net.http.Connections;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.member.peer.port.Relay;
import dev.akkad.member.peer.port.Sockets;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.util.ReferenceCountUtil;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listener of one {@code --front}. While the cluster serves, it is an ordinary client URL. On a standby it relays
 * each connection to the upstream, TLS untouched. During a cut-over, and until the member's state is whole, it accepts
 * nothing, so new connections wait in the kernel's backlog. A change of mode closes all its connections.
 *
 * <p>It runs on the listener's event loop, and so do its relays.
 */
public final class Front extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(Front.class);
    private static final int RELAYS_MAX = 20_000;
    private static final int CONNECT_MILLIS_MAX = 3_000;

    private final ListenAddress address;
    private final Supplier<@Nullable Mode> currentMode;
    private final Set<ChannelHandlerContext> connections = ConcurrentHashMap.newKeySet();
    private final LongAdder accepted = new LongAdder();
    private final LogThrottle warnings = LogThrottle.perSecond(1);
    private CompletableFuture<List<SocketAddress>> lookup = CompletableFuture.completedFuture(List.of());
    /** Accepted at the moment of a transition. If they were cut, gRPC would back off for a second. */
    private final Queue<Channel> waiting = new ArrayDeque<>();

    private volatile @Nullable ChannelHandlerContext listener;
    private @Nullable Mode mode;

    /** @param currentMode thread-safe; null until the member's state is whole */
    public Front(ListenAddress address, Supplier<@Nullable Mode> currentMode) {
        this.address = address;
        this.currentMode = currentMode;
    }

    public ListenAddress address() {
        return address;
    }

    public int openConnections() {
        return connections.size();
    }

    public long acceptedConnections() {
        return accepted.sum();
    }

    /** Call from any thread when the mode may have changed. */
    public void refresh() {
        ChannelHandlerContext open = listener;
        if (open != null && open.channel().isOpen()) {
            open.executor().execute(() -> adoptMode(open));
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        listener = context;
        adoptMode(context);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        waiting.forEach(client -> client.unsafe().closeForcibly()); // they have no event loop yet
        waiting.clear();
    }

    private void adoptMode(ChannelHandlerContext context) {
        Mode next = currentMode.get();
        if (next != mode) {
            mode = next;
            connections.forEach(Front::cut);
        }
        boolean accepts = mode == Mode.SERVING || mode == Mode.STANDBY;
        context.channel().config().setAutoRead(accepts);
        while (accepts && !waiting.isEmpty()) {
            admit(context, waiting.remove());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object client) {
        accepted.increment();
        waiting.add((Channel) client);
        adoptMode(context);
    }

    private void admit(ChannelHandlerContext context, Channel client) {
        if (mode == Mode.SERVING) {
            client.pipeline().addLast(new Guard(Mode.SERVING));
            context.fireChannelRead(client);
        } else {
            TcpKeepAlive.enable(client).config().setAutoRead(false);
            client.pipeline().addLast(new Guard(Mode.STANDBY));
            context.channel().eventLoop().register(client).addListener(registered -> relay(client));
        }
    }

    private void relay(Channel client) {
        if (connections.size() > RELAYS_MAX) {
            refuse(client, "more than " + RELAYS_MAX + " connections");
            return;
        }
        if (lookup.isDone()) {
            lookup = CompletableFuture.supplyAsync(this::lookUp);
        }
        var unused =
                lookup.thenAcceptAsync(found -> dial(client, found.iterator(), "no such host"), client.eventLoop());
    }

    private List<SocketAddress> lookUp() {
        try {
            return Sockets.lookUp(address.upstream());
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private void dial(Channel client, Iterator<SocketAddress> addresses, String lastFailure) {
        if (!addresses.hasNext()) {
            refuse(client, lastFailure);
            return;
        }
        SocketAddress target = addresses.next();
        ChannelFuture attempt = Sockets.client(client.eventLoop(), target)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
                .handler(relayTo(client))
                .connect(target);
        attempt.addListener(done -> {
            if (!done.isSuccess()) {
                dial(client, addresses, String.valueOf(done.cause().getMessage()));
            } else if (client.isActive()) {
                client.pipeline().addLast(relayTo(attempt.channel()));
                client.config().setAutoRead(true);
            } else {
                Connections.close(attempt.channel());
            }
        });
    }

    private static Relay relayTo(Channel other) {
        return new Relay((channel, failure) -> Connections.close(channel), other);
    }

    private void refuse(Channel client, String reason) {
        if (warnings.admits(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
            LOG.warn("the front cannot relay a client to {}: {}", address.upstream(), reason);
        }
        Connections.close(client);
    }

    /** Closes below HTTP/2, which would wait for open watches. */
    private static void cut(ChannelHandlerContext guard) {
        var unused = guard.close();
    }

    /**
     * Ties a connection to the mode in which it was accepted. It checks at each read, so once a transition is applied
     * no request passes, even if {@link #refresh} has yet to run.
     */
    private final class Guard extends ChannelInboundHandlerAdapter {
        private final Mode acceptedIn;

        Guard(Mode acceptedIn) {
            this.acceptedIn = acceptedIn;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            connections.add(context);
            context.channel().closeFuture().addListener(closed -> connections.remove(context));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (currentMode.get() == acceptedIn) {
                context.fireChannelRead(bytes);
            } else {
                ReferenceCountUtil.release(bytes);
                cut(context);
            }
        }
    }
}
