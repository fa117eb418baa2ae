package dev.akkad.member.peer.port;

import akka.actor.typed.ActorSystem;
import dev.akkad.base.SizeLimits;
import dev.akkad.base.net.TcpKeepAlive;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.join.JoinHandler;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.link.PeerLinks;
import dev.akkad.member.peer.remote.AddressCheck;
import dev.akkad.member.peer.remote.PeerRejections;
import dev.akkad.member.peer.remote.PeerTraffic;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.remote.PeerUrls;
import dev.akkad.member.peer.remote.RelayedOrigins;
import dev.akkad.member.peer.remote.RemoteConfig;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.peer.remote.Roster;
import dev.akkad.member.runtime.system.SpareThreads;
import dev.akkad.member.runtime.system.SystemClock;
import dev.akkad.member.runtime.time.Clock;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The sockets at which a member listens for its peers, its connections to them, and the thread that Raft runs on. */
public final class PeerPort implements AutoCloseable {
    /** How long Raft's work may keep the loop from its sockets. */
    private static final long TASKS_MILLIS_MAX = 1;

    private static final int LOOKUP_THREADS = 16;
    private static final int PAYLOAD_THREADS = 2;
    private static final int WAITING_MAX = 256;
    private static final long CLOSE_SECONDS_MAX = 2;
    private static final long HANDSHAKE_MILLIS_MAX = 1000;
    /** Shorter, because a name server that does not answer is common. */
    private static final long LOOKUP_MILLIS_MAX = 100;

    private final ExecutorService lookups = SpareThreads.of("akkad-lookup", LOOKUP_THREADS, WAITING_MAX);
    private final ExecutorService handshakes = SpareThreads.of("akkad-handshake", 1, WAITING_MAX);
    private final ExecutorService payloads = SpareThreads.of("akkad-payload", PAYLOAD_THREADS, WAITING_MAX);

    private final List<Channel> listeners = new CopyOnWriteArrayList<>();
    private final PortContext context;
    private final DirectTransport transport;
    private final IncomingLimits limits;
    private final PeerPages pages;
    private final HttpProbe probe;
    private volatile CompletableFuture<InetSocketAddress> artery = new CompletableFuture<>();
    private volatile Runnable arteryAwaited = () -> {};

    private PeerPort(
            Greeting self,
            RemoteSettings settings,
            PeerLinks.Timing timing,
            SizeLimits sizes,
            Drops drops,
            Consumer<Throwable> broken) {
        Clock clock = new SystemClock();
        EventLoop loop = new SingleThreadIoEventLoop(
                null,
                new DefaultThreadFactory("akkad-raft"),
                Sockets.handlers(),
                Integer.MAX_VALUE,
                RejectedExecutionHandlers.reject(),
                TASKS_MILLIS_MAX);
        PeerRejections rejections = new PeerRejections(() -> TimeUnit.NANOSECONDS.toSeconds(clock.monotonicNanos()));
        AddressCheck addresses = new AddressCheck(settings.addressCheck(), settings.url(), rejections);
        context = new PortContext(
                self,
                settings,
                sizes,
                new PeerTraffic(drops, clock),
                loop,
                new DefaultChannelGroup(loop, true),
                lookups,
                handshakes,
                payloads,
                clock,
                rejections,
                addresses,
                new RelayedOrigins(addresses),
                broken);
        transport = new DirectTransport(context, timing, this::accept);
        limits = new IncomingLimits(clock, sizes);
        pages = new PeerPages(context);
        probe = new HttpProbe(context, pages::uptimeNanos);
        TlsContext tls = settings.tls();
        if (tls != null) {
            var unused = PortContext.boringSsl(tls); // prepares it before the first connection
        }
    }

    /**
     * Binds every listen URL. Peers wait in the system's backlog until there is a receiver, or until {@link #accept}.
     *
     * @param broken called with a failure on the port's thread, after which the member must not go on
     */
    public static PeerPort open(
            Greeting self,
            RemoteSettings settings,
            PeerLinks.Timing timing,
            SizeLimits sizes,
            Drops drops,
            Consumer<Throwable> broken)
            throws IOException {
        PeerPort port = new PeerPort(self, settings, timing, sizes, drops, broken);
        try {
            for (String url : settings.listenUrls()) {
                port.listen(url);
            }
            return port;
        } catch (IOException | RuntimeException e) {
            port.close();
            throw e;
        }
    }

    private void listen(String url) throws IOException {
        TlsContext tls =
                PeerUrls.isTls(url) ? Objects.requireNonNull(context.settings().tls(), url) : null;
        SocketAddress address = Sockets.lookUp(url).get(0);
        ChannelFuture bound = Sockets.server(context.loop(), context.loop(), address)
                .option(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        // An acceptor never writes first, and would not notice that the dialler's machine is gone.
                        context.channels().add(TcpKeepAlive.enable(channel));
                        channel.pipeline()
                                .addLast(new FirstBytes(context, tls, pages, transport, limits, PeerPort.this::artery));
                        limits.accepted(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen for peers at " + PeerUrls.path(url) + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        listeners.add(bound.channel());
        context.channels().add(bound.channel());
    }

    /** Begins to accept connections. */
    public void accept() {
        unlessClosed(
                context.loop(),
                () -> listeners.forEach(listener -> listener.config().setAutoRead(true)));
    }

    /** Sets what {@code /members} and {@code /version} answer; each is empty while unknown. Any thread asks. */
    public void show(Supplier<List<MemberRecord>> members, Supplier<String> clusterVersion) {
        pages.show(members, clusterVersion);
    }

    /** Sets what {@code /members} adds for whoever wants to replace this cluster. Any thread asks. */
    public void tell(Supplier<Sighting.Standing> standing) {
        pages.tell(standing);
    }

    /** Those of these members that answer in time. */
    public CompletableFuture<List<Sighting>> sight(List<List<String>> peerUrlsOfEach) {
        return probe.sight(peerUrlsOfEach);
    }

    /** Asks these peers for {@code /members} until the result is complete. */
    public CompletableFuture<Roster> askMembers(List<String> peerUrls) {
        return probe.askMembers(peerUrls);
    }

    public void answerJoins(JoinHandler handler) {
        pages.answerJoins(handler);
    }

    /** This port as a {@link dev.akkad.member.membership.join.JoinTransport}. */
    public void askToJoin(JoinRequest request, Consumer<Optional<JoinAnswer>> reply) {
        probe.askToJoin(request, reply);
    }

    /** Not for the port's own thread. */
    public Probe probe() {
        return probe;
    }

    /** The thread of the port, for Raft. */
    public Executor thread() {
        return context.loop();
    }

    /** Starts a system whose Artery can serve behind this port; see {@link #relayTo} and {@link RemoteConfig}. */
    public ActorSystem<Void> newSystem(RemoteSettings settings) {
        return RemoteConfig.newSystem(settings, context.origins());
    }

    /** From now on, connections that are not ours go to the Artery of this actor system. */
    public void relayTo(ActorSystem<?> system) {
        InetSocketAddress bound = RemoteConfig.boundAddress(system);
        artery.complete(bound);
        artery = CompletableFuture.completedFuture(bound);
    }

    /** @param task runs on the port's thread when a connection waits for the first {@link #relayTo} */
    public void onArteryAwaited(Runnable task) {
        arteryAwaited = task;
    }

    private CompletableFuture<InetSocketAddress> artery() {
        if (!artery.isDone()) {
            arteryAwaited.run();
        }
        return artery;
    }

    /** Sets the URLs that this member names to its peers. */
    public void advertise(RemoteSettings settings) {
        transport.advertise(settings.ownUrls());
    }

    public PeerTransport transport() {
        return transport;
    }

    public PeerTraffic traffic() {
        return context.traffic();
    }

    /** Runs a task on the loop; after {@link #close} there is nothing left for it to do. */
    static void unlessClosed(EventLoop loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            if (!loop.isShuttingDown()) {
                throw e;
            }
        }
    }

    /** Returns when the addresses are free. Not for the port's own thread. */
    @Override
    public void close() {
        var unused = context.channels().close();
        // Before the loop: a step of a TLS handshake that ends after it makes Netty log two warnings.
        end(handshakes, HANDSHAKE_MILLIS_MAX);
        end(lookups, LOOKUP_MILLIS_MAX);
        payloads.shutdownNow();
        context.loop()
                .shutdownGracefully(0, CLOSE_SECONDS_MAX, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    }

    private static void end(ExecutorService threads, long millisMax) {
        threads.shutdownNow();
        try {
            threads.awaitTermination(millisMax, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
