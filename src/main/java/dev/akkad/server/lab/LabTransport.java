package dev.akkad.server.lab;

import dev.akkad.base.Bytes;
import dev.akkad.member.peer.remote.PeerTransport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A transport that can drop and delay messages, in either direction and on all lanes. */
final class LabTransport implements PeerTransport {
    private static final Logger LOG = LoggerFactory.getLogger(LabTransport.class);

    private final PeerTransport real;
    private final Links links;
    private final Points points;
    private final SentMessages sent;
    private final BooleanSupplier leads;
    private final Later later;
    private final RandomGenerator random;
    private final Map<Long, Line> raft = new ConcurrentHashMap<>();
    private final Map<Long, Line> bulk = new ConcurrentHashMap<>();
    private final Map<Long, Line> incoming = new ConcurrentHashMap<>();

    /** @param leads whether this member leads, as far as it knows */
    LabTransport(
            PeerTransport real,
            Links links,
            Points points,
            SentMessages sent,
            BooleanSupplier leads,
            Later later,
            RandomGenerator random) {
        this.real = real;
        this.links = links;
        this.points = points;
        this.sent = sent;
        this.leads = leads;
        this.later = later;
        this.random = random;
    }

    @Override
    public void send(long to, Lane lane, Bytes payload) {
        try {
            if (lane != Lane.BULK) {
                points.hit(leads.getAsBoolean() ? Point.RAFT_BEFORE_LEADER_SEND : Point.RAFT_BEFORE_FOLLOWER_SEND);
                sent.add(to, payload);
            }
        } catch (IOException e) {
            LOG.debug("lab: not sent: {}", e.getMessage());
            return;
        }
        line(lane == Lane.BULK ? bulk : raft, to)
                .pass(links.of(Links.Direction.OUT, to), () -> real.send(to, lane, payload));
    }

    @Override
    public void reply(long to, Bytes payload) {
        line(raft, to).pass(links.of(Links.Direction.OUT, to), () -> real.reply(to, payload));
    }

    @Override
    public void receiver(Receiver receiver) {
        real.receiver(new Receiver() {
            @Override
            public void receive(long from, Bytes payload) {
                line(incoming, from).pass(links.of(Links.Direction.IN, from), () -> receiver.receive(from, payload));
            }

            @Override
            public void turnedAway(long from) {
                line(incoming, from).pass(links.of(Links.Direction.IN, from), () -> receiver.turnedAway(from));
            }

            @Override
            public void misaddressed(long from) {
                line(incoming, from).pass(links.of(Links.Direction.IN, from), () -> receiver.misaddressed(from));
            }

            @Override
            public void disconnected(long peer) {
                receiver.disconnected(peer);
            }

            @Override
            public void suspect(long peer, boolean isSuspected) {
                line(incoming, peer)
                        .pass(links.of(Links.Direction.IN, peer), () -> receiver.suspect(peer, isSuspected));
            }
        });
    }

    @Override
    public void resolve(long memberId, List<String> peerUrls) {
        real.resolve(memberId, peerUrls);
    }

    private Line line(Map<Long, Line> lines, long peer) {
        return lines.computeIfAbsent(peer, id -> new Line(later, random));
    }
}
