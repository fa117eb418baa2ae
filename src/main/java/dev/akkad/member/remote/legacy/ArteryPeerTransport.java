package dev.akkad.member.remote.legacy;

import akka.actor.ActorPath;
import akka.actor.ExtendedActorSystem;
import akka.actor.Identify;
import akka.actor.RootActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.meter.Drops.Reason;
import dev.akkad.member.remote.PeerAddress;
import dev.akkad.member.remote.PeerFrame;
import dev.akkad.member.remote.PeerRejections;
import dev.akkad.member.remote.PeerTraffic;
import dev.akkad.member.remote.PeerTransport;
import dev.akkad.member.remote.RemoteConfig;
import dev.akkad.member.supervision.Supervision;
import dev.akkad.member.supervision.Supervisor.Children;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transport to members of former releases, over Artery. Any thread sends directly to the remote inbox of a lane,
 * with no actor in between.
 *
 * <p>A peer is an address and a well-known actor path. No death-watch, gossip or look-up precedes the first byte, and
 * the same reference reaches the peer after it restarts. Every frame names the cluster and the member that it is for.
 *
 * <p>A frame from an unknown member of our cluster is accepted and its address recorded: a member that was down while
 * all others were replaced can learn of them in no other way (thesis 4.1). Frames from removed members are dropped.
 *
 * <p>A member whose peer URL was changed keeps its old address until it applies the change, and can receive the change
 * only there (see {@link PeerRoute}).
 */
public final class ArteryPeerTransport implements PeerTransport {
    static final int FRAME_BYTES_MAX = 128 * 1024;
    public static final String RAFT_INBOX = "akkad-peers";
    static final String BULK_INBOX = "akkad-peers-bulk";
    /** The rest of a frame is its header. */
    static final int PIECE_BYTES = FRAME_BYTES_MAX - 1024;

    /** A system this young is outside the Akka Cluster, so its joiner's probes make it known to its peers. */
    private static final long YOUNG_SECONDS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(ArteryPeerTransport.class);

    private final long clusterId;
    private final long selfId;
    private final Supervision supervision;
    private final AtomicLong nextStreamId;
    private final PeerTraffic traffic;
    private final Predicate<String> reaches;
    private final Map<Long, PeerRoute> routes = new ConcurrentHashMap<>();
    private final Set<Long> removed = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Receiver receiver;
    private volatile Host host;

    /** The actor system that carries the frames. */
    private record Host(ExtendedActorSystem classic, Bytes address, PeerRejections rejections) {
        static Host of(ActorSystem<?> system) {
            ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
            return new Host(
                    classic,
                    Bytes.utf8(PeerAddress.of(system.address()).toString()),
                    new PeerRejections(classic::uptime));
        }

        /** Not by text: Akka would cache that in the calling thread, which then keeps a replaced system in memory. */
        ActorRef<PeerFrame> inbox(PeerAddress peer, String name) {
            ActorPath path =
                    new RootActorPath(peer.toAkka(), "/").child("system").child(name);
            return Adapter.toTyped(classic.provider().resolveActorRef(path));
        }
    }

    private ArteryPeerTransport(
            Host host,
            Supervision supervision,
            PeerTraffic traffic,
            long clusterId,
            long selfId,
            long firstStreamId,
            Predicate<String> reaches) {
        this.host = host;
        this.reaches = reaches;
        this.supervision = supervision;
        this.traffic = traffic;
        this.clusterId = clusterId;
        this.selfId = selfId;
        this.nextStreamId = new AtomicLong(firstStreamId);
    }

    /**
     * @param firstStreamId random, so that two incarnations of a member do not use the same payload ids
     * @param reaches whether a peer URL may be dialled
     */
    public static ArteryPeerTransport start(
            ActorSystem<?> system,
            Supervision supervision,
            PeerTraffic traffic,
            long clusterId,
            long selfId,
            long firstStreamId,
            Predicate<String> reaches) {
        ArteryPeerTransport transport = new ArteryPeerTransport(
                Host.of(system), supervision, traffic, clusterId, selfId, firstStreamId, reaches);
        transport.startInboxes(system);
        return transport;
    }

    /** Goes on in a new actor system, with the same receiver, routes and removed members. */
    public synchronized void moveTo(ActorSystem<?> system) {
        startInboxes(system);
        host = Host.of(system);
        routes.replaceAll((id, route) -> route.resolvedAgain(this::inboxes));
    }

    private void startInboxes(ActorSystem<?> system) {
        DispatcherSelector dispatcher = DispatcherSelector.fromConfig(RemoteConfig.DISPATCHER);
        system.systemActorOf(
                supervision.permanent("peers", PeerInbox.create(this, true), Children.STOP), RAFT_INBOX, dispatcher);
        system.systemActorOf(
                supervision.permanent("peers-bulk", PeerInbox.create(this, false), Children.STOP),
                BULK_INBOX,
                dispatcher);
    }

    @Override
    public void send(long to, Lane lane, Bytes payload) {
        PeerRoute route = routes.get(to);
        if (route == null || payload.length() > SizeLimits.FORMER.payloadBytesMax()) {
            traffic.dropped(route == null ? Reason.UNREACHABLE : Reason.TOO_LARGE, to, 1);
            return;
        }
        long streamId = nextStreamId.getAndIncrement();
        ActorRef<PeerFrame> inbox = route.inbox(streamId, lane);
        Bytes selfAddress = host.address;
        int total = payload.length();
        int offset = 0;
        do {
            int length = Math.min(PIECE_BYTES, total - offset);
            PeerFrame.Header header = new PeerFrame.Header(clusterId, selfId, to, selfAddress, streamId, total, offset);
            inbox.tell(new PeerFrame(header, payload, offset, length));
            offset += length;
        } while (offset < total);
        traffic.sent(to, total);
    }

    @Override
    public void receiver(Receiver next) {
        receiver = next;
    }

    @Override
    public synchronized void resolve(long memberId, List<String> peerUrls) {
        if (memberId == selfId) {
            return;
        }
        if (peerUrls.isEmpty()) {
            removed.add(memberId);
            return;
        }
        removed.remove(memberId);
        if (!reaches.test(peerUrls.get(0))) {
            routes.remove(memberId);
            return;
        }
        PeerAddress address = PeerAddress.ofUrl(peerUrls.get(0));
        routes.compute(memberId, (id, known) -> PeerRoute.orNone(known).registered(address, this::inboxes));
        if (host.classic.uptime() >= YOUNG_SECONDS) {
            greet(address);
        }
    }

    public PeerTraffic traffic() {
        return traffic;
    }

    /** Whether a frame is addressed to this member by one that is not removed. Records the sender's address. */
    boolean admits(PeerFrame.Header header) {
        long from = header.from();
        if (header.clusterId() != clusterId || header.to() != selfId) {
            traffic.dropped(Reason.MISADDRESSED, from, 1);
            if (header.clusterId() != clusterId) {
                traffic.otherCluster();
                host.rejections.onOtherCluster(
                        header.fromAddress().utf8(), from, header.clusterId(), selfId, clusterId);
            }
            return false;
        }
        PeerRoute known = routes.get(from);
        if (known == null || !known.isHeardAt(header.fromAddress())) {
            recordAddress(from, header.fromAddress());
        }
        if (removed.contains(from)) {
            traffic.dropped(Reason.MISADDRESSED, from, 1);
            turnAway(from);
            return false;
        }
        return true;
    }

    private void turnAway(long from) {
        Receiver current = receiver;
        if (current != null) {
            current.turnedAway(from);
        }
    }

    void deliver(long from, Bytes payload) {
        Receiver current = receiver;
        if (current == null) {
            traffic.dropped(Reason.NOT_STARTED, from, 1);
            return;
        }
        traffic.received(from, payload.length());
        current.receive(from, payload);
    }

    /**
     * Makes a peer accept this incarnation. A peer that saw the previous one terminate gracefully quarantines the
     * address until a new incarnation contacts it. An actor selection passes that quarantine, an actor reference does
     * not; the handshake that it triggers is retried until it succeeds.
     */
    public void greet(PeerAddress address) {
        host.classic
                .actorSelection(address.actor(RAFT_INBOX))
                .tell(new Identify("hello"), akka.actor.ActorRef.noSender());
    }

    private synchronized void recordAddress(long from, Bytes hostAndPort) {
        try {
            PeerAddress address = PeerAddress.ofText(hostAndPort.utf8());
            PeerRoute route = routes.compute(
                    from, (id, known) -> PeerRoute.orNone(known).heard(address, hostAndPort, this::inboxes));
            if (route.isMoving()) {
                LOG.info("member {} connected from {}, not its registered peer URL", Long.toHexString(from), address);
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("member {} sent an invalid reply address: {}", Long.toHexString(from), e.getMessage());
        }
    }

    private PeerRoute.Inboxes inboxes(PeerAddress address) {
        return new PeerRoute.Inboxes(address, host.inbox(address, RAFT_INBOX), host.inbox(address, BULK_INBOX));
    }
}
