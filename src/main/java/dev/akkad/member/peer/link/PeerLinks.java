package dev.akkad.member.peer.link;

import dev.akkad.base.CompositeBytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.peer.remote.PeerTransport.Lane;
import dev.akkad.member.peer.remote.PeerUrls;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which connection each payload takes, and when a connection is opened or given up. One thread drives it.
 *
 * <ul>
 *   <li>A lane is dialled when it has something to send. The peer's URLs are tried in turn: those in the log, then
 *       those that it named itself. A member that was down while all others were replaced can learn of them in no other
 *       way (thesis 4.1).
 *   <li>A dial that has no greeting after two election time-outs gets a second one beside it, which is replaced as
 *       often. The first may only be slow, so it is kept; whichever is greeted is used.
 *   <li>Payloads carry a ping now and then. A connection that leaves one unanswered for an election time-out is dialled
 *       anew. It stays in use until its successor is greeted, so that a peer that only paused loses nothing.
 *   <li>A payload is sent once: it may be lost, but never arrives twice.
 * </ul>
 */
public final class PeerLinks {
    /** What may wait in one lane of a peer whose last dial failed. */
    static final long ABSENT_BYTES_MAX = 1024 * 1024;

    /** Peers that are known only because they connected. */
    static final int STRANGERS_MAX = 64;

    /** So long after a connection has ended, a dial may still reach the listener of a process that exits. */
    private static final long EXIT_MILLIS = 250;

    private static final long NO_PING = Long.MAX_VALUE;

    /**
     * @param dialMillis how long a dial may take until the greeting, and how long a payload waits for one
     * @param silenceMillis how long a ping may stay unanswered; at least an election time-out
     * @param fastFailover whether an {@link ExitDetector} may suspect peers
     */
    public record Timing(long electionMillis, long dialMillis, long silenceMillis, boolean fastFailover) {
        public Timing(long electionMillis, long dialMillis) {
            this(electionMillis, dialMillis, electionMillis, false);
        }

        public Timing withSilence(long millis) {
            return new Timing(electionMillis, dialMillis, Math.max(electionMillis, millis), fastFailover);
        }

        public Timing withFastFailover(boolean isOn) {
            return new Timing(electionMillis, dialMillis, silenceMillis, isOn);
        }

        /** A young JVM on a busy machine needs seconds for its first TLS handshake. */
        public static Timing of(long electionMillis) {
            return new Timing(electionMillis, Math.max(5_000, 2 * electionMillis));
        }

        /** The interval of {@link PeerLinks#tick}. */
        public long tickMillis() {
            return Math.max(1, electionMillis / 2);
        }

        /** With a short election time-out, handshakes must not follow each other faster than they can end. */
        long secondDialMillis() {
            return Math.max(500, 2 * electionMillis);
        }

        long retryMillis(Connection.Ending ending) {
            return ending == Connection.Ending.REFUSED ? electionMillis : electionMillis / 10;
        }
    }

    /** What becomes of an incoming connection. */
    public enum Admission {
        ADMITTED,
        OTHER_CLUSTER,
        OTHER_MEMBER,
        /** It wants another member too, but is neither a member nor a removed one. It can be sent to afterwards. */
        MISADDRESSED_STRANGER
    }

    private static final class Peer {
        private final long id;
        private final Map<Lane, Link> links = new EnumMap<>(Lane.class);
        private List<String> registered = List.of();
        private List<String> named = List.of();
        private List<String> urls = List.of();
        /** The place in {@link #urls} of the one to dial. */
        private int turn;

        private long dialAtMillis = Long.MIN_VALUE;
        /** Until then a dial may still get into the listener of a process that exits, and end without a greeting. */
        private long exitingUntilMillis = Long.MIN_VALUE;

        private boolean isAbsent;
        private boolean isRemoved;

        Peer(long id) {
            this.id = id;
            for (Lane lane : Lane.values()) {
                links.put(lane, new Link(lane));
            }
        }

        Link link(Lane lane) {
            return Objects.requireNonNull(links.get(lane));
        }

        void updateUrls() {
            List<String> all = Stream.concat(registered.stream(), named.stream())
                    .distinct()
                    .toList();
            turn = all.equals(urls) ? turn : 0;
            urls = all;
        }

        boolean isStranger() {
            return registered.isEmpty() && !isRemoved;
        }
    }

    private static final class Link {
        private final Lane lane;
        private final Backlog backlog = new Backlog();
        private @Nullable Connection open;
        private @Nullable Connection dialling;
        private long dialledMillis;
        /** Only while there is a first. */
        private @Nullable Connection secondDial;

        private long lastDialMillis;
        private long receiptMillis;
        /** When the unanswered ping was sent. */
        private long pingMillis = NO_PING;

        Link(Lane lane) {
            this.lane = lane;
        }

        boolean isDialling(Connection connection) {
            return connection.equals(dialling) || connection.equals(secondDial);
        }

        /** Forgets a dial that was greeted or has ended; the other, if any, is then the first. */
        void forget(Connection dial) {
            if (dial.equals(dialling)) {
                dialling = secondDial;
                dialledMillis = lastDialMillis;
            }
            secondDial = null;
        }
    }

    private final Greeting self;
    private final Timing timing;
    private final SizeLimits sizes;
    private final Wire wire;
    private final Map<Long, Peer> peers = new LinkedHashMap<>();
    private List<String> ownUrls = List.of();
    private long connections;

    public PeerLinks(Greeting self, Timing timing, SizeLimits sizes, Wire wire) {
        this.self = self;
        this.timing = timing;
        this.sizes = sizes;
        this.wire = wire;
    }

    /** Sets the URLs that this member names in its introductions. */
    public void advertise(List<String> urls) {
        ownUrls = List.copyOf(urls);
    }

    /** Sets a member's registered URLs. None marks it as removed; it can still be sent to, so that it can be told. */
    public void resolve(long memberId, List<String> urls) {
        Peer peer = peers.computeIfAbsent(memberId, Peer::new);
        peer.isRemoved = urls.isEmpty();
        if (!peer.isRemoved) {
            if (!peer.registered.stream().allMatch(PeerUrls::isTls)
                    && urls.stream().allMatch(PeerUrls::isTls)) {
                // A failed handshake must not lead back to the plain URL that the peer has left.
                peer.named = peer.named.stream().filter(PeerUrls::isTls).toList();
            }
            peer.registered = List.copyOf(urls);
            peer.updateUrls();
        }
    }

    /** Whether a member's payloads are to be turned away. */
    public boolean isRemoved(long memberId) {
        Peer peer = peers.get(memberId);
        return peer != null && peer.isRemoved;
    }

    /** The URLs of a member of the cluster; none for a stranger. */
    public List<String> urlsOf(long memberId) {
        Peer peer = peers.get(memberId);
        return peer == null || peer.isStranger() ? List.of() : peer.urls;
    }

    /** Whether the right member has greeted on this connection, and it is still in use. */
    public boolean isOpen(Connection connection) {
        Peer peer = peers.get(connection.peer());
        return peer != null && connection.equals(peer.link(connection.lane()).open);
    }

    public void send(long to, Lane lane, CompositeBytes payload, long nowMillis) {
        Peer peer = peers.get(to);
        if (peer == null || peer.urls.isEmpty()) {
            wire.dropped(Reason.UNREACHABLE, to, 1);
            return;
        }
        Link link = peer.link(lane);
        if (link.open != null) {
            write(link, link.open, payload, nowMillis);
        } else {
            link.backlog.add(payload, nowMillis);
            trim(peer, link, nowMillis);
        }
        dialIfNeeded(peer, link, nowMillis);
    }

    private void write(Link link, Connection open, CompositeBytes payload, long nowMillis) {
        if (wire.queuedBytes(open) + payload.length() > sizes.queuedBytesMax()) {
            wire.dropped(Reason.QUEUE_FULL, open.peer(), 1);
        } else {
            wire.write(open, payload, startsPing(link, timing.electionMillis() / 2, nowMillis));
        }
    }

    private static boolean startsPing(Link link, long quietMillis, long nowMillis) {
        boolean isDue = link.pingMillis == NO_PING && nowMillis - link.receiptMillis >= quietMillis;
        if (isDue) {
            link.pingMillis = nowMillis;
        }
        return isDue;
    }

    private void trim(Peer peer, Link link, long nowMillis) {
        int dropped = link.backlog.trim(
                peer.isAbsent ? ABSENT_BYTES_MAX : sizes.queuedBytesMax(), nowMillis - timing.dialMillis());
        if (dropped > 0) {
            wire.dropped(Reason.UNREACHABLE, peer.id, dropped);
        }
    }

    private boolean isSilent(Link link, long nowMillis) {
        return link.open != null && link.pingMillis <= nowMillis - timing.silenceMillis();
    }

    private void dialIfNeeded(Peer peer, Link link, long nowMillis) {
        boolean isNeeded = !link.backlog.isEmpty() || isSilent(link, nowMillis);
        if (!isNeeded || nowMillis < peer.dialAtMillis) {
            return;
        }
        if (link.dialling == null) {
            link.dialling = dial(peer, link, nowMillis);
            link.dialledMillis = nowMillis;
        } else if (nowMillis - link.lastDialMillis >= timing.secondDialMillis()) {
            if (link.secondDial != null) {
                wire.close(link.secondDial);
            }
            link.secondDial = dial(peer, link, nowMillis);
        }
    }

    private Connection dial(Peer peer, Link link, long nowMillis) {
        Connection connection = new Connection(++connections, peer.id, link.lane, peer.urls.get(peer.turn));
        link.lastDialMillis = nowMillis;
        wire.dial(connection);
        return connection;
    }

    private void closeDials(Link link) {
        while (link.dialling != null) {
            wire.close(link.dialling);
            link.forget(link.dialling);
        }
    }

    /** Must be called every {@link Timing#tickMillis}. */
    public void tick(long nowMillis) {
        for (Peer peer : peers.values()) {
            for (Link link : peer.links.values()) {
                if (link.dialling != null && nowMillis - link.dialledMillis >= timing.dialMillis()) {
                    wire.close(link.dialling);
                    dialFailed(peer, link, link.dialling, Connection.Ending.LOST, nowMillis);
                }
                // Otherwise a firewall forgets an idle connection, and its next payload is lost.
                if (link.open != null && startsPing(link, timing.dialMillis(), nowMillis)) {
                    wire.ping(link.open);
                }
                trim(peer, link, nowMillis);
                dialIfNeeded(peer, link, nowMillis);
            }
        }
    }

    public void onGreeting(Connection connection, Greeting greeting, long nowMillis) {
        Peer peer = peers.get(connection.peer());
        if (peer == null || !peer.link(connection.lane()).isDialling(connection)) {
            return;
        }
        Link link = peer.link(connection.lane());
        if (greeting.memberId() != 0) {
            // To the wrong member too: its operator must see who knocks.
            wire.introduce(connection, new Introduction(self, peer.id, ownUrls));
        }
        if (greeting.clusterId() != self.clusterId() || greeting.memberId() != peer.id) {
            wire.close(connection);
            Connection.Ending ending = greeting.memberId() == 0 ? Connection.Ending.LOST : Connection.Ending.REFUSED;
            dialFailed(peer, link, connection, ending, nowMillis);
            return;
        }
        if (link.open != null) {
            closeQuietSince(peer, link.pingMillis);
        }
        link.forget(connection);
        closeDials(link);
        link.open = connection;
        link.receiptMillis = nowMillis;
        link.backlog.drainTo(payload -> write(link, connection, payload, nowMillis));
        found(peer, nowMillis);
    }

    /** The peer runs, so whatever waits for it need not sit out a pause. */
    private void found(Peer peer, long nowMillis) {
        peer.isAbsent = false;
        peer.dialAtMillis = nowMillis;
        if (!peer.urls.isEmpty()) {
            peer.links.values().forEach(link -> dialIfNeeded(peer, link, nowMillis));
        }
    }

    /** Whatever silenced one connection has probably silenced the peer's others, and an idle one would not notice. */
    private void closeQuietSince(Peer peer, long millis) {
        for (Link link : peer.links.values()) {
            if (link.receiptMillis <= millis) {
                closeOpen(link);
            }
        }
    }

    private void closeOpen(Link link) {
        if (link.open != null) {
            wire.close(link.open);
        }
        link.open = null;
        link.pingMillis = NO_PING;
    }

    /** The acceptor sends one for each ping, and for every so many bytes, so that a slow link is not a silent one. */
    public void onReceipt(Connection connection, long nowMillis) {
        Peer peer = peers.get(connection.peer());
        if (peer == null || !connection.equals(peer.link(connection.lane()).open)) {
            return;
        }
        Link link = peer.link(connection.lane());
        link.receiptMillis = nowMillis;
        link.pingMillis = NO_PING;
        closeDials(link);
    }

    public void onEnded(Connection connection, Connection.Ending ending, long nowMillis) {
        Peer peer = peers.get(connection.peer());
        if (peer == null) {
            return;
        }
        Link link = peer.link(connection.lane());
        if (connection.equals(link.open)) {
            link.open = null;
            link.pingMillis = NO_PING;
            peer.exitingUntilMillis = nowMillis + EXIT_MILLIS;
            if (link.lane == Lane.RAFT) {
                wire.disconnected(peer.id);
                redial(peer, link, nowMillis);
            }
        } else if (link.isDialling(connection)) {
            boolean mayBeExiting = timing.fastFailover() && nowMillis < peer.exitingUntilMillis;
            dialFailed(peer, link, connection, mayBeExiting ? Connection.Ending.LOST : ending, nowMillis);
        }
    }

    /** Dials before the peer's suspicion is confirmed. A connection that broke at once would make this a busy loop. */
    private void redial(Peer peer, Link link, long nowMillis) {
        boolean hasLasted = nowMillis - link.lastDialMillis >= timing.retryMillis(Connection.Ending.LOST);
        if (timing.fastFailover() && hasLasted) {
            dialIfClosed(peer, link, nowMillis);
        }
    }

    /** Followers send each other no entries. Without this, a new leader's first would wait for a handshake. */
    public void prepareForElection(long suspect, long nowMillis) {
        for (Peer peer : peers.values()) {
            if (peer.id != suspect && !peer.isAbsent && peer.link(Lane.RAFT).open != null) {
                dialIfClosed(peer, peer.link(Lane.ENTRIES), nowMillis);
            }
        }
    }

    private void dialIfClosed(Peer peer, Link link, long nowMillis) {
        if (link.open == null && link.dialling == null) {
            link.dialling = dial(peer, link, nowMillis);
            link.dialledMillis = nowMillis;
        }
    }

    private void dialFailed(Peer peer, Link link, Connection failed, Connection.Ending ending, long nowMillis) {
        link.forget(failed);
        closeOpen(link); // it is silent, or there had been no dial
        if (failed.url().equals(peer.urls.get(peer.turn))) {
            peer.turn = (peer.turn + 1) % peer.urls.size();
        }
        peer.isAbsent = true;
        peer.dialAtMillis = nowMillis + timing.retryMillis(ending);
        trim(peer, link, nowMillis);
    }

    /** Judges an incoming connection. A removed member is admitted, so that each of its payloads can be answered. */
    public Admission onIntroduction(Introduction introduction, long nowMillis) {
        if (introduction.from().clusterId() != self.clusterId()) {
            return Admission.OTHER_CLUSTER;
        }
        long from = introduction.from().memberId();
        if (from == self.memberId()) {
            return Admission.OTHER_MEMBER;
        }
        if (!peers.containsKey(from)) {
            makeRoomForStranger();
        }
        Peer peer = peers.computeIfAbsent(from, Peer::new);
        boolean isMisaddressed = introduction.to() != self.memberId();
        if (isMisaddressed && !peer.isStranger()) {
            return Admission.OTHER_MEMBER;
        }
        if (!introduction.urls().isEmpty()) {
            peer.named = introduction.urls();
            peer.updateUrls();
        }
        if (isMisaddressed) {
            return Admission.MISADDRESSED_STRANGER;
        }
        found(peer, nowMillis);
        return Admission.ADMITTED;
    }

    private void makeRoomForStranger() {
        List<Peer> strangers = new ArrayList<>(peers.values());
        strangers.removeIf(peer -> !peer.isStranger());
        if (strangers.size() < STRANGERS_MAX) {
            return;
        }
        Peer eldest = strangers.get(0);
        peers.remove(eldest.id);
        for (Link link : eldest.links.values()) {
            closeOpen(link);
            closeDials(link);
            if (!link.backlog.isEmpty()) {
                wire.dropped(Reason.UNREACHABLE, eldest.id, link.backlog.size());
            }
        }
    }
}
