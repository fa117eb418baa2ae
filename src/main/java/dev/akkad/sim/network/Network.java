package dev.akkad.sim.network;

import dev.akkad.base.Bytes;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.link.Connection;
import dev.akkad.member.peer.link.PeerLinks;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.raft.Message;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.Loop;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The network between members: each direction of each pair is a link. It carries only bytes, so members share no
 * objects.
 *
 * <p>Packets in flight outlive their sender. {@link Setting#GHOSTS} decides whether they are still delivered after
 * either end has restarted.
 */
public final class Network {
    /** One direction between two members. */
    public record Link(long from, long to) {}

    /** Is told what happens, for a trace. A packet that is lost is never delivered. */
    public interface Observer {
        default void sent(long packet, Link link, Bytes payload) {}

        default void delivered(long packet, Link link, Bytes payload) {}

        default void changed(Link link, boolean isCut) {}
    }

    private record Track(Link link, PeerTransport.Lane lane) {}

    /** One process. */
    final class Endpoint implements PeerTransport {
        private final Host host;
        private final Links links;
        private @Nullable Receiver receiver;

        private Endpoint(long self, Host host) {
            this.host = host;
            this.links = new Links(Network.this, loop, tally, self, host, timing, this);
        }

        void report(Consumer<Receiver> news) {
            if (receiver != null) {
                news.accept(receiver);
            }
        }

        Host host() {
            return host;
        }

        Links links() {
            return links;
        }

        @Override
        public void send(long to, Lane lane, Bytes payload) {
            if (host.isAlive()) {
                links.send(to, lane, payload);
            }
        }

        @Override
        public void receiver(Receiver next) {
            receiver = next;
        }

        /** Member ids serve as addresses here. */
        @Override
        public void resolve(long memberId, List<String> peerUrls) {
            links.resolve(memberId, peerUrls);
        }

        private void deliver(long from, Packet packet) {
            Receiver current = Objects.requireNonNull(receiver);
            if (links.isRemoved(from)) {
                tally.count("packets turned away");
                loop.submit(host, () -> current.turnedAway(from));
            } else {
                loop.submit(host, () -> current.receive(from, packet.payload()));
            }
        }
    }

    private static final int PERCENT = 100;
    private static final int PERMILLE = 1000;
    private static final double REPLAY_SECONDS_MAX = 30;
    private static final double REPLAY_SECONDS_MIN = 0.01;

    private final Loop loop;
    private final Host wire;
    private final SplittableRandom random;
    private final Options options;
    private final Tally tally;
    /** For connections, apart from what is drawn for packets. */
    private final SplittableRandom chance;

    private final PeerLinks.Timing timing;
    private final Map<Long, Endpoint> endpoints = new HashMap<>();
    /** For members that replaced another, the first id of their host. */
    private final Map<Long, Long> hosts = new HashMap<>();

    private final Map<Link, Bandwidth> bandwidths = new HashMap<>();
    private final Traffic traffic = new Traffic();
    private final Map<Track, Long> lastAt = new HashMap<>();
    /** With the signals that wait for the link. */
    private final Map<Link, List<Runnable>> cut = new HashMap<>();

    private final Map<Link, Integer> freezes = new HashMap<>();
    private final Map<Link, Long> frozenUntil = new HashMap<>();
    private final Map<Link, List<Runnable>> clogged = new HashMap<>();
    private final Set<Link> rejecting = new HashSet<>();
    private Consumer<Link> whenReplayed = link -> {};
    private Observer observer = new Observer() {};
    private Predicate<Bytes> isLost = payload -> false;
    private final Map<Long, Long> remotenessNanos = new HashMap<>();
    private long olderMember;
    private long packets;
    private boolean isCalm;

    public Network(Loop loop, Host wire, Options options, Tally tally) {
        this.loop = loop;
        this.wire = wire;
        this.random = options.stream("network");
        this.chance = options.stream("connections");
        this.timing =
                PeerLinks.Timing.of(electionMillis(options)).withFastFailover(options.of(Setting.FAST_FAILOVER) != 0);
        this.options = options;
        this.tally = tally;
    }

    /** @param listener called when a packet arrives a second time, late */
    public void whenReplayed(Consumer<Link> listener) {
        whenReplayed = listener;
    }

    public void observe(Observer next) {
        observer = next;
    }

    /** Faults belong to hosts, so a new id does not escape a partition. */
    public void sameHost(long id, long firstId) {
        hosts.put(id, firstId);
    }

    private Link ofHosts(Link link) {
        return hosts.isEmpty() ? link : ofHosts(link.from(), link.to());
    }

    private Link ofHosts(long from, long to) {
        return new Link(hosts.getOrDefault(from, from), hosts.getOrDefault(to, to));
    }

    /** The transport of a new process. */
    public PeerTransport transport(long self, Host host) {
        Endpoint started = new Endpoint(self, host);
        endpoints.put(self, started);
        if (endpoints.size() == 1 && options.of(Setting.OLDER_MEMBER) != 0) {
            olderMember = self;
        }
        return started;
    }

    /** Adds this to the delay of every message from or to a member, in place of what the seed has drawn. */
    public void place(long member, Duration remoteness) {
        remotenessNanos.put(hosts.getOrDefault(member, member), remoteness.toNanos());
    }

    private long remotenessNanos(long member) {
        return remotenessNanos.computeIfAbsent(hosts.getOrDefault(member, member), host -> {
            long drawn = TimeUnit.MICROSECONDS.toNanos(options.of(Setting.DISTANCE_MICROS));
            return options.stream("place of " + host).nextBoolean() ? Math.min(drawn, calmNanosMax() / 2) : 0;
        });
    }

    /** From now on this member behaves as one of release 0.3.0. */
    public void downgrade(long member) {
        olderMember = member;
    }

    /** The process that a connection to a member would reach. */
    @Nullable
    Endpoint listening(long id) {
        Endpoint endpoint = endpoints.get(id);
        return endpoint != null && endpoint.host.isAlive() && endpoint.receiver != null ? endpoint : null;
    }

    /** The process that accepts a connection on this link; null if it is refused. */
    @Nullable
    Endpoint accepting(Link link) {
        return rejecting.contains(ofHosts(link)) ? null : listening(link.to());
    }

    /** The system closes the connections of a process that has died. */
    public void exited(long id) {
        reset(id, connection -> true);
    }

    /** Breaks the connections that one member has opened to another. */
    public void reset(long from, long to, Set<PeerTransport.Lane> lanes) {
        reset(from, connection -> connection.peer() == to && lanes.contains(connection.lane()));
    }

    private void reset(long from, Predicate<Connection> isChosen) {
        Endpoint dialler = endpoints.get(from);
        if (dialler != null) {
            dialler.links.reset(isChosen);
        }
    }

    /** Until the link is mended, a firewall breaks its connections and refuses new ones, as if a process had died. */
    public void reject(long from, long to) {
        rejecting.add(ofHosts(from, to));
        reset(from, to, Set.of(PeerTransport.Lane.values()));
    }

    /**
     * Carries a step of TCP itself: never lost, but held for as long as the link is cut or clogged, or whose frozen
     * connections may not have been noticed yet.
     */
    public void signal(Link link, Runnable arrival) {
        loop.later(wire, delay(link, chance), () -> pass(ofHosts(link), arrival));
    }

    private void pass(Link link, Runnable arrival) {
        List<Runnable> held = cut.containsKey(link) ? cut.get(link) : clogged.get(link);
        if (held == null) {
            arrival.run();
        } else {
            held.add(() -> pass(link, arrival));
        }
    }

    /** Whether nothing listens at the first URL of each member. */
    boolean listsDeadUrls() {
        return options.of(Setting.DEAD_URLS) == 1;
    }

    /** How often a link has frozen all its connections. */
    int freezes(Link link) {
        return freezes.getOrDefault(ofHosts(link), 0);
    }

    public boolean happens(Setting setting) {
        return !isCalm && random.nextInt(PERMILLE) < options.of(setting);
    }

    public Traffic traffic() {
        return traffic;
    }

    /** @param isOpen whether its connection still exists; what waits for bandwidth is lost with it */
    void send(Host sender, Link link, PeerTransport.Lane lane, Bytes payload, BooleanSupplier isOpen) {
        loop.digest().add(payload.unsafeArray());
        tally.count("packets");
        observer.sent(++packets, link, payload);
        Endpoint target = listening(link.to());
        if (happens(Setting.LOSS_PERMILLE) || isLost.test(payload)) {
            tally.count("packets lost");
            return;
        }
        boolean isOlder = link.from() == olderMember || link.to() == olderMember;
        Bytes understood = isOlder ? PeerCodec.encode(OlderRelease.withoutLaterFields(decode(payload))) : payload;
        Packet packet = new Packet(packets, sender, target, new Track(link, lane), understood);
        bandwidths
                .computeIfAbsent(link, unused -> new Bandwidth(loop, wire, options.of(Setting.LINK_KILOBITS)))
                .send(
                        lane,
                        payload.length(),
                        () -> cut.containsKey(ofHosts(link)) || !isOpen.getAsBoolean(),
                        nanos -> depart(packet, nanos));
    }

    private void depart(Packet packet, long inNanos) {
        Link link = packet.track().link();
        Bytes payload = packet.payload();
        traffic.carried(link, packet.track().lane(), payload);
        dispatch(packet, inNanos + delay(link, random));
        if (happens(Setting.DUPLICATE_PERMILLE) && !isProposal(payload)) {
            tally.count("packets doubled");
            dispatch(packet, inNanos + delay(link, random));
        }
        if (happens(Setting.REPLAY_PERMILLE) && !isProposal(payload)) {
            tally.count("packets replayed late");
            loop.later(wire, replayNanos(), () -> {
                if (!isCalm) {
                    whenReplayed.accept(link);
                    arrive(packet);
                }
            });
        }
    }

    /**
     * Whether the payload must not be duplicated. The leader does not deduplicate forwarded proposals, and a real
     * connection never repeats one. A membership change tolerates a duplicate, but not one that arrives half a minute
     * after the change was refused. All other messages may be repeated freely.
     */
    private static boolean isProposal(Bytes payload) {
        PeerMessage message = decode(payload);
        return message instanceof PeerMessage.ChangeAsked
                || message instanceof PeerMessage.RaftBatch batch
                        && batch.messages().stream().anyMatch(Message.ForwardedProposal.class::isInstance);
    }

    private static PeerMessage decode(Bytes payload) {
        try {
            return PeerCodec.decode(payload);
        } catch (CodecException e) {
            throw new IllegalStateException("a member sent an undecodable message", e);
        }
    }

    /** @param target the process that the sender was connected to; null if there was none */
    private record Packet(
            long number, Host sender, @Nullable Endpoint target, Track track, Bytes payload) {}

    private long delay(Link link, SplittableRandom source) {
        long mean = TimeUnit.MICROSECONDS.toNanos(options.of(Setting.LINK_MEAN_MICROS));
        long least = TimeUnit.MICROSECONDS.toNanos(options.of(Setting.LINK_MIN_MICROS));
        long distance = remotenessNanos(link.from()) + remotenessNanos(link.to());
        long drawn = least + distance + (long) (-Math.log(1 - source.nextDouble()) * mean);
        return isCalm ? Math.min(drawn, calmNanosMax()) : drawn;
    }

    /** Raft promises a leader only if messages are much faster than elections (paper, 5.6). */
    private long calmNanosMax() {
        return TimeUnit.MILLISECONDS.toNanos(timing.electionMillis()) / 20;
    }

    private static long electionMillis(Options options) {
        return options.of(Setting.TICK_MILLIS) * options.of(Setting.ELECTION_TICKS);
    }

    /** Log-uniform, so a replay is as likely to arrive at once as in a later term. */
    private long replayNanos() {
        double seconds = REPLAY_SECONDS_MIN * Math.pow(REPLAY_SECONDS_MAX / REPLAY_SECONDS_MIN, random.nextDouble());
        return (long) (TimeUnit.SECONDS.toNanos(1) * seconds);
    }

    private void dispatch(Packet packet, long delay) {
        long at = loop.nowNanos() + delay;
        if (happens(Setting.REORDER_PERMILLE)) {
            tally.count("packets reordered");
        } else {
            at = Math.max(at, lastAt.getOrDefault(packet.track(), 0L) + 1);
            lastAt.put(packet.track(), at);
        }
        loop.later(wire, at - loop.nowNanos(), () -> arrive(packet));
    }

    private void arrive(Packet packet) {
        Link link = packet.track().link();
        if (cut.containsKey(ofHosts(link))) {
            tally.count("packets cut off");
            return;
        }
        List<Runnable> held = clogged.get(ofHosts(link));
        if (held != null) {
            tally.count("packets clogged");
            held.add(() -> arrive(packet));
            return;
        }
        Endpoint port = listening(link.to());
        if (port == null) {
            return;
        }
        boolean isOfOldConnection = !packet.sender().isAlive() || port != packet.target();
        if (isOfOldConnection) {
            if (options.of(Setting.GHOSTS) == 0) {
                return;
            }
            tally.count("packets of the dead");
        }
        observer.delivered(packet.number(), link, packet.payload());
        port.deliver(link.from(), packet);
    }

    /** Some cuts are a firewall's that forgets the connections: they stay silent after the link is mended. */
    public void cut(long from, long to) {
        Link link = ofHosts(from, to);
        if (cut.putIfAbsent(link, new ArrayList<>()) == null) {
            observer.changed(link, true);
        }
        if (chance.nextInt(PERCENT) < options.of(Setting.FREEZE_PERCENT)) {
            freezes.merge(link, 1, Integer::sum);
            frozenUntil.put(link, Long.MAX_VALUE);
        }
    }

    public void mend(long from, long to) {
        Link link = ofHosts(from, to);
        rejecting.remove(link);
        List<Runnable> held = cut.remove(link);
        if (held == null) {
            return;
        }
        observer.changed(link, false);
        // An idle connection is pinged after dialMillis, and given up within two election time-outs of that.
        long noticeNanos = TimeUnit.MILLISECONDS.toNanos(timing.dialMillis() + 2 * timing.electionMillis());
        frozenUntil.replace(link, Long.MAX_VALUE, loop.nowNanos() + noticeNanos);
        held.forEach(Runnable::run);
    }

    /** The links that are cut, rejecting or clogged, or whose frozen connections may not have been noticed yet. */
    public Set<Link> broken() {
        Set<Link> broken = new HashSet<>(cut.keySet());
        frozenUntil.values().removeIf(until -> until < loop.nowNanos());
        broken.addAll(frozenUntil.keySet());
        broken.addAll(clogged.keySet());
        broken.addAll(rejecting);
        return broken;
    }

    /** Loses the chosen messages until {@link #mend()}. */
    public void lose(Predicate<PeerMessage> isChosen) {
        isLost = payload -> isChosen.test(decode(payload));
    }

    /** Cuts all links to a member. */
    public void cutTo(long to) {
        endpoints.keySet().stream().filter(other -> other != to).forEach(other -> cut(other, to));
    }

    /** Cuts all links from a member. */
    public void cutFrom(long from) {
        endpoints.keySet().stream().filter(other -> other != from).forEach(other -> cut(from, other));
    }

    public void clog(long from, long to) {
        clogged.putIfAbsent(ofHosts(from, to), new ArrayList<>());
    }

    public void unclog(long from, long to) {
        List<Runnable> held = clogged.remove(ofHosts(from, to));
        if (held != null) {
            held.forEach(Runnable::run);
        }
    }

    /** From now on every packet arrives once, in order and quickly. */
    public void calm() {
        isCalm = true;
        mend();
    }

    public void endCalm() {
        isCalm = false;
    }

    /** Restores cut and clogged links. Random loss and delay continue. */
    public void mend() {
        isLost = payload -> false;
        rejecting.clear();
        inOrder(cut.keySet()).forEach(link -> mend(link.from(), link.to()));
        inOrder(clogged.keySet()).forEach(link -> unclog(link.from(), link.to()));
    }

    private static List<Link> inOrder(Set<Link> links) {
        return links.stream()
                .sorted(Comparator.comparingLong(Link::from).thenComparingLong(Link::to))
                .toList();
    }
}
