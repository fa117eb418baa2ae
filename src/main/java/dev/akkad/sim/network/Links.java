package dev.akkad.sim.network;

import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.link.Connection;
import dev.akkad.member.peer.link.ExitDetector;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.link.Introduction;
import dev.akkad.member.peer.link.PeerLinks;
import dev.akkad.member.peer.link.Wire;
import dev.akkad.member.peer.remote.PeerTransport.Lane;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.Loop;
import dev.akkad.sim.report.Tally;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The connections of one process: the real {@link PeerLinks} over the simulated network. Dials, pings and their answers
 * arrive as over TCP, late but whole; payloads suffer everything that the network does to packets.
 */
final class Links implements Wire, ExitDetector.Prober {
    private static final long CLUSTER = 1;
    private static final String DEAD_URL = "http://nowhere:2380";

    /** @param freezes how often the link had frozen when the connection was made */
    private record Open(Network.Endpoint target, int freezes) {}

    private final Network network;
    private final Loop loop;
    private final Tally tally;
    private final long self;
    private final Host host;
    private final PeerLinks.Timing timing;
    private final PeerLinks rules;
    private final ExitDetector exits;
    private final Network.Endpoint process;
    private final Map<Connection, Open> open = new LinkedHashMap<>();
    /** The acceptors that count a connection as open. */
    private final Map<Connection, Links> introduced = new LinkedHashMap<>();

    Links(
            Network network,
            Loop loop,
            Tally tally,
            long self,
            Host host,
            PeerLinks.Timing timing,
            Network.Endpoint process) {
        this.network = network;
        this.loop = loop;
        this.tally = tally;
        this.self = self;
        this.host = host;
        this.timing = timing;
        this.process = process;
        this.exits = new ExitDetector(timing, this);
        this.rules = new PeerLinks(new Greeting(CLUSTER, self), timing, SizeLimits.ASSUMED, this);
        rules.advertise(List.of("http://" + host.name() + ":2380"));
        tickLater();
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(loop.nowNanos());
    }

    private void tickLater() {
        loop.later(host, TimeUnit.MILLISECONDS.toNanos(timing.tickMillis()), () -> {
            noticeDeaths();
            rules.tick(now());
            tickLater();
        });
    }

    /** The system closes the sockets of a process that dies. */
    private void noticeDeaths() {
        if (areAllTargetsAlive()) {
            return;
        }
        for (Connection connection : List.copyOf(open.keySet())) {
            Open known = open.get(connection);
            if (known != null && !known.target().host().isAlive()) {
                open.remove(connection);
                introduced.remove(connection);
                rules.onEnded(connection, Connection.Ending.LOST, now());
            }
        }
    }

    /** Without a stream, because every message asks. */
    private boolean areAllTargetsAlive() {
        for (Open each : open.values()) {
            if (!each.target().host().isAlive()) {
                return false;
            }
        }
        return true;
    }

    void send(long to, Lane lane, Bytes payload) {
        noticeDeaths();
        rules.send(to, lane, CompositeBytes.of(payload), now());
    }

    void resolve(long memberId, List<String> urls) {
        if (memberId != self) {
            boolean addsUrl = network.listsDeadUrls() && !urls.isEmpty();
            rules.resolve(
                    memberId,
                    addsUrl ? Stream.concat(Stream.of(DEAD_URL), urls.stream()).toList() : urls);
        }
    }

    boolean isRemoved(long memberId) {
        return rules.isRemoved(memberId);
    }

    @Override
    public void dial(Connection connection) {
        network.signal(link(connection), () -> {
            Network.Endpoint target = network.accepting(link(connection));
            if (target == null || connection.url().equals(DEAD_URL)) {
                answer(connection, () -> rules.onEnded(connection, Connection.Ending.LOST, now()));
            } else {
                loop.submit(target.host(), () -> accept(connection, target));
            }
        });
    }

    private void accept(Connection connection, Network.Endpoint target) {
        answer(connection, () -> {
            open.put(connection, new Open(target, network.freezes(link(connection))));
            rules.onGreeting(connection, new Greeting(CLUSTER, connection.peer()), now());
        });
    }

    /** The way back is not cut with the other link, so that a partition can have one direction. */
    private void answer(Connection connection, Runnable arrival) {
        network.signal(link(connection), () -> loop.submit(host, arrival));
    }

    private Open opened(Connection connection) {
        return Objects.requireNonNull(open.get(connection));
    }

    private Network.Link link(Connection connection) {
        return new Network.Link(self, connection.peer());
    }

    @Override
    public void introduce(Connection connection, Introduction introduction) {
        Network.Endpoint target = opened(connection).target();
        Links acceptor = target.links();
        introduced.put(connection, acceptor);
        // At once, because it must precede the payloads.
        loop.submit(target.host(), () -> {
            acceptor.noticeDeaths();
            acceptor.rules.onIntroduction(introduction, now());
            acceptor.exits.onOpened(self);
        });
    }

    @Override
    public void write(Connection connection, CompositeBytes payload, boolean withPing) {
        if (withPing) {
            ping(connection);
        }
        if (isFrozen(connection)) {
            tally.count("packets frozen");
        } else {
            network.send(
                    host, link(connection), connection.lane(), payload.joined(), () -> open.containsKey(connection));
        }
    }

    private boolean isFrozen(Connection connection) {
        return opened(connection).freezes() != network.freezes(link(connection));
    }

    @Override
    public void ping(Connection connection) {
        Host target = opened(connection).target().host();
        if (!isFrozen(connection)) {
            Runnable receipt = () -> answer(connection, () -> rules.onReceipt(connection, now()));
            network.signal(link(connection), () -> loop.submit(target, receipt));
        }
    }

    @Override
    public long queuedBytes(Connection connection) {
        return 0;
    }

    @Override
    public void close(Connection connection) {
        if (open.remove(connection) != null) {
            tally.count("connections given up");
        }
        closeAtAcceptor(connection);
    }

    /** Breaks the chosen connections. Both ends notice, if their processes live. */
    void reset(Predicate<Connection> isChosen) {
        for (Connection connection :
                introduced.keySet().stream().filter(isChosen).toList()) {
            closeAtAcceptor(connection);
            if (host.isAlive()) {
                loop.submit(host, () -> {
                    open.remove(connection);
                    rules.onEnded(connection, Connection.Ending.LOST, now());
                });
            }
        }
    }

    private void closeAtAcceptor(Connection connection) {
        Links acceptor = introduced.remove(connection);
        if (acceptor != null && timing.fastFailover()) {
            network.signal(link(connection), () -> loop.submit(acceptor.host, () -> acceptor.exits.onClosed(self)));
        }
    }

    @Override
    public void disconnected(long peer) {
        process.report(receiver -> receiver.disconnected(peer));
    }

    @Override
    public void probe(long peer, long delayMillis, Consumer<Boolean> result) {
        Network.Link link = new Network.Link(self, peer);
        Runnable arrival = () -> {
            boolean isRefused = network.accepting(link) == null;
            network.signal(link, () -> loop.submit(host, () -> result.accept(isRefused)));
        };
        loop.later(host, TimeUnit.MILLISECONDS.toNanos(delayMillis), () -> network.signal(link, arrival));
    }

    @Override
    public void suspect(long peer, boolean isSuspected) {
        if (isSuspected) {
            tally.count(network.listening(peer) == null ? "exits detected" : "false alarms");
            rules.prepareForElection(peer, now());
        }
        process.report(receiver -> receiver.suspect(peer, isSuspected));
    }

    @Override
    public void dropped(Drops.Reason reason, long peer, int payloads) {
        tally.count("backlogs trimmed");
    }
}
