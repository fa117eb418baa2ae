package dev.akkad.member;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.Protocol;
import dev.akkad.member.codec.PeerCodec;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends every other member a small message each second and measures how long it is until it comes back: for metrics
 * and the log, never for a decision. Who answers none between two of them is away.
 */
final class PeerProbe {
    private static final Logger LOG = LoggerFactory.getLogger(PeerProbe.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    sealed interface Command {}

    private enum Probe implements Command {
        NOW
    }

    /** What was sent at {@code sentNanos} came back. */
    record Echoed(long from, long sentNanos, long wallMillis) implements Command {}

    private final MemberContext member;
    private final SortedMap<Long, ProbedLink> links = new TreeMap<>();
    private final SortedMap<Long, Boolean> active = new TreeMap<>();

    private PeerProbe(MemberContext member) {
        this.member = member;
    }

    static Behavior<Command> create(MemberContext member) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            PeerProbe probe = new PeerProbe(member);
            timers.startTimerWithFixedDelay(Probe.NOW, INTERVAL);
            return Behaviors.receive(Command.class)
                    .onMessageEquals(Probe.NOW, probe::onProbe)
                    .onMessage(Echoed.class, probe::onEchoed)
                    .build();
        }));
    }

    private Behavior<Command> onProbe() {
        SortedMap<Long, String> peers = peers();
        active.keySet().removeIf(id -> {
            boolean gone = !peers.containsKey(id);
            if (gone) {
                member.meters.peers().forget(Long.toHexString(id));
            }
            return gone;
        });
        links.keySet().retainAll(peers.keySet());
        member.connections.keepOnly(peers.keySet());
        member.protocols.keepOnly(peers.keySet());
        peers.keySet().forEach(this::probe);
        return Behaviors.same();
    }

    /** Says by the way which protocol this member speaks, and what it was restored from. */
    static PeerMessage.RoundTrip roundTrip(MemberContext member, long sentNanos, boolean echo) {
        return new PeerMessage.RoundTrip(
                sentNanos,
                echo,
                Protocol.CURRENT.number(),
                member.source,
                member.clock().wallMillis());
    }

    private SortedMap<Long, String> peers() {
        var machine = member.machine;
        SortedMap<Long, String> peers = new TreeMap<>();
        if (machine != null) {
            MemberRecords.infos(machine.members()).forEach(info -> peers.put(info.id(), info.name()));
            peers.remove(member.settings().memberId());
        }
        return peers;
    }

    private void probe(long peer) {
        ProbedLink link = links.computeIfAbsent(peer, ProbedLink::new);
        if (link.isSilent()) {
            member.meters.peers().sendFailures.of(Long.toHexString(peer)).increment();
            show(peer, false);
        }
        long now = member.clock().monotonicNanos();
        link.sent(now);
        member.transport().send(peer, PeerTransport.Lane.RAFT, PeerCodec.encode(roundTrip(member, now, false)));
    }

    private Behavior<Command> onEchoed(Echoed echo) {
        ProbedLink link = links.get(echo.from());
        if (link != null
                && link.answered(
                        echo, member.clock().monotonicNanos(), member.clock().wallMillis())) {
            member.meters.peers().roundTrips.of(Long.toHexString(echo.from())).add(link.roundTripNanos());
            member.connections.heard(echo.from(), member.clock().monotonicMillis());
            show(echo.from(), true);
        }
        return Behaviors.same();
    }

    private void show(long peer, boolean isActive) {
        Boolean before = active.put(peer, isActive);
        member.meters.peers().active(Long.toHexString(peer), isActive);
        if (before == null || before != isActive) {
            tell(peer, isActive);
        }
    }

    private void tell(long peer, boolean isActive) {
        (isActive ? LOG.atInfo() : LOG.atWarn())
                .addKeyValue(
                        "local-member-id", Long.toHexString(member.settings().memberId()))
                .addKeyValue("peer-id", Long.toHexString(peer))
                .log(isActive ? "peer became active" : "peer became inactive");
    }
}
