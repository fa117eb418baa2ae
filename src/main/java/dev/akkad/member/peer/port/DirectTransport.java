package dev.akkad.member.peer.port;

import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.peer.link.Connection;
import dev.akkad.member.peer.link.ExitDetector;
import dev.akkad.member.peer.link.Introduction;
import dev.akkad.member.peer.link.PeerLinks;
import dev.akkad.member.peer.link.Wire;
import dev.akkad.member.peer.remote.PeerTraffic;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.remote.PeerUrls;
import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The peer transport over our own connections. */
final class DirectTransport implements PeerTransport {
    private static final Logger LOG = LoggerFactory.getLogger(DirectTransport.class);

    /** Beyond the election time-out, as in etcd. */
    private static final long CONNECT_MILLIS = 1000;

    private final PortContext port;
    private final PeerTraffic traffic;
    private final Runnable whenReceiving;
    private final PeerLinks links;
    private final ExitDetector exits;
    private final Lookups lookups;
    private final int connectMillis;
    private final Map<Connection, Outgoing> outgoing = new HashMap<>();
    private volatile @Nullable Receiver receiver;

    /** @param whenReceiving called whenever a receiver is set */
    DirectTransport(PortContext port, PeerLinks.Timing timing, Runnable whenReceiving) {
        this.port = port;
        this.traffic = port.traffic();
        this.lookups = new Lookups(port);
        this.whenReceiving = whenReceiving;
        this.links = new PeerLinks(port.self(), timing, port.sizes(), new NettyWire());
        this.exits = new ExitDetector(timing, new NettyProber());
        this.connectMillis = Math.toIntExact(CONNECT_MILLIS + timing.electionMillis());
        var unused = port.loop()
                .scheduleWithFixedDelay(
                        () -> guarded(() -> links.tick(now())),
                        timing.tickMillis(),
                        timing.tickMillis(),
                        TimeUnit.MILLISECONDS);
    }

    void advertise(List<String> ownUrls) {
        onLoop(() -> links.advertise(ownUrls));
    }

    @Override
    public void send(long to, Lane lane, Bytes payload) {
        send(to, lane, CompositeBytes.of(payload));
    }

    @Override
    public void send(long to, Lane lane, CompositeBytes payload) {
        if (port.loop().inEventLoop()) {
            links.send(to, lane, payload, now());
        } else {
            onLoop(() -> links.send(to, lane, payload, now()));
        }
    }

    @Override
    public void reply(long to, Bytes payload) {
        byte[] frame = Format.reply(payload);
        onLoop(() -> port.channels().forEach(channel -> Incoming.reply(channel, to, frame)));
    }

    @Override
    public void receiver(Receiver next) {
        receiver = next;
        whenReceiving.run();
    }

    @Override
    public void resolve(long memberId, List<String> peerUrls) {
        port.addresses().resolve(memberId, peerUrls);
        List<String> usable = port.settings().urlsToDial(peerUrls);
        if (usable.isEmpty() && !peerUrls.isEmpty()) {
            // Such a member is reached where it says that it is.
            LOG.warn("member {} is not reachable: cannot dial {}", Long.toHexString(memberId), peerUrls);
        } else if (memberId != port.self().memberId()) {
            onLoop(() -> links.resolve(memberId, usable));
        }
    }

    /** Whether an incoming connection may go on. */
    boolean admits(Introduction introduction, String origin) {
        PeerLinks.Admission admission = links.onIntroduction(introduction, now());
        if (admission != PeerLinks.Admission.ADMITTED) {
            traffic.dropped(Reason.MISADDRESSED, introduction.from().memberId(), 1);
        }
        Receiver current = receiver;
        if (admission == PeerLinks.Admission.MISADDRESSED_STRANGER && current != null) {
            current.misaddressed(introduction.from().memberId());
        } else if (admission == PeerLinks.Admission.OTHER_CLUSTER) {
            traffic.otherCluster();
            port.rejections()
                    .onOtherCluster(
                            introduction.urls().stream()
                                    .findFirst()
                                    .map(PeerUrls::path)
                                    .orElse(origin),
                            introduction.from().memberId(),
                            introduction.from().clusterId(),
                            port.self().memberId(),
                            port.self().clusterId());
        }
        return admission == PeerLinks.Admission.ADMITTED;
    }

    /** Call for each admitted connection. */
    void watch(long peer, Channel incoming) {
        exits.onOpened(peer);
        incoming.closeFuture().addListener(closed -> onLoop(() -> exits.onClosed(peer)));
    }

    boolean isRemoved(long memberId) {
        return links.isRemoved(memberId);
    }

    /** Thread-safe. */
    void deliver(long from, boolean isRemoved, Bytes payload) {
        Receiver current = receiver;
        try {
            if (current == null) {
                traffic.dropped(Reason.NOT_STARTED, from, 1);
            } else if (isRemoved) {
                traffic.dropped(Reason.MISADDRESSED, from, 1);
                current.turnedAway(from);
            } else {
                traffic.received(from, payload.length());
                current.receive(from, payload);
            }
        } catch (RuntimeException e) {
            traffic.dropped(Reason.MALFORMED, from, 1);
            LOG.error("dropped a payload from member {}", Long.toHexString(from), e);
        }
    }

    private long now() {
        return port.clock().monotonicMillis();
    }

    private void onLoop(Runnable work) {
        PeerPort.unlessClosed(port.loop(), () -> guarded(work));
    }

    /** Netty would only log a failure, and never run a periodic task again. */
    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            port.broken().accept(e);
        }
    }

    private final class NettyProber implements ExitDetector.Prober {
        @Override
        public void probe(long peer, long delayMillis, Consumer<Boolean> isRefused) {
            RefusalProbe probe = new RefusalProbe(port, connectMillis, isRefused);
            Runnable start = () -> probe.start(lookups, links.urlsOf(peer));
            var unused = port.loop().schedule(() -> guarded(start), delayMillis, TimeUnit.MILLISECONDS);
        }

        @Override
        public void suspect(long peer, boolean isSuspected) {
            Receiver current = receiver;
            if (current != null) {
                current.suspect(peer, isSuspected);
            }
            if (isSuspected) {
                links.prepareForElection(peer, now());
            }
        }
    }

    private final class NettyWire implements Wire {
        @Override
        public void dial(Connection connection) {
            Outgoing dialled = new Outgoing(
                    port,
                    links,
                    connection,
                    payload -> deliver(connection.peer(), isRemoved(connection.peer()), payload),
                    () -> outgoing.remove(connection));
            outgoing.put(connection, dialled);
            dialled.dial(lookups, connectMillis);
        }

        private Outgoing of(Connection connection) {
            Outgoing known = outgoing.get(connection);
            if (known == null) {
                throw new IllegalStateException("used after its end: " + connection);
            }
            return known;
        }

        @Override
        public void introduce(Connection connection, Introduction introduction) {
            of(connection).introduce(introduction);
        }

        @Override
        public void write(Connection connection, CompositeBytes payload, boolean withPing) {
            traffic.sent(connection.peer(), payload.length());
            of(connection).write(payload, withPing);
        }

        @Override
        public void ping(Connection connection) {
            of(connection).write(null, true);
        }

        @Override
        public long queuedBytes(Connection connection) {
            return of(connection).queuedBytes();
        }

        @Override
        public void close(Connection connection) {
            of(connection).close();
        }

        @Override
        public void disconnected(long peer) {
            Receiver current = receiver;
            if (current != null) {
                current.disconnected(peer);
            }
        }

        @Override
        public void dropped(Reason reason, long peer, int payloads) {
            traffic.dropped(reason, peer, payloads);
        }
    }
}
