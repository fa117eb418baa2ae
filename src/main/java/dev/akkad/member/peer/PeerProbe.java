package dev.akkad.member.peer;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Protocol;
import dev.akkad.member.health.ReportExchange;
import dev.akkad.member.membership.autopilot.PreferredLeader;
import dev.akkad.member.membership.autopilot.Summonses;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.Connections;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Durations;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pings every peer once a second and measures the round trip, for metrics, the log and the {@code Distances}. A peer
 * that does not answer between two pings counts as inactive. The pings also carry the sender's protocol version.
 */
public final class PeerProbe {
    private static final Logger LOG = LoggerFactory.getLogger(PeerProbe.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    public sealed interface Command {}

    private enum Probe implements Command {
        NOW,
        GREET
    }

    /** The echo of the ping that was sent at {@code sentNanos}. */
    record Echoed(long from, long sentNanos, long arrivedNanos, long wallMillis) implements Command {}

    private final MemberContext member;
    private final MemberEnvironment env;
    private final PeerState peerState;
    private final long startedMillis;
    private final SortedMap<Long, ProbedLink> links = new TreeMap<>();
    private final SortedMap<Long, Boolean> active = new TreeMap<>();

    private PeerProbe(MemberContext member) {
        this.member = member;
        this.env = member.env();
        this.peerState = member.peerState();
        this.startedMillis = env.clock().monotonicMillis();
    }

    public static Behavior<Command> create(
            MemberContext member, ReportExchange reports, PreferredLeader preferred, Summonses summonses) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            PeerProbe probe = new PeerProbe(member);
            timers.startTimerWithFixedDelay(Probe.NOW, INTERVAL);
            MemberSettings.Timing timing = member.env().settings().timing();
            timers.startTimerWithFixedDelay(Probe.GREET, Durations.times(timing.tick(), timing.heartbeatTicks()));
            return Behaviors.receive(Command.class)
                    .onMessageEquals(Probe.NOW, () -> {
                        preferred.check();
                        summonses.send();
                        return probe.onProbe(reports);
                    })
                    .onMessageEquals(Probe.GREET, () -> probe.onGreet(timers))
                    .onMessage(Echoed.class, probe::onEchoed)
                    .build();
        }));
    }

    private Behavior<Command> onProbe(ReportExchange reports) {
        SortedSet<Long> peers = member.peers().collect(Collectors.toCollection(TreeSet::new));
        active.keySet().removeIf(id -> {
            boolean gone = !peers.contains(id);
            if (gone) {
                env.meters().peers().forget(Long.toHexString(id));
            }
            return gone;
        });
        links.keySet().retainAll(peers);
        peerState.connections.keepOnly(peers);
        peerState.protocols.keepOnly(peers);
        peerState.sizes.keepOnly(peers);
        peerState.priorities.keepOnly(peers);
        peerState.replicas.keepOnly(peers);
        peerState.distances.keepOnly(peers);
        findMajority();
        peerState.histories.expire(env.clock().monotonicMillis());
        peers.forEach(this::probe);
        reports.round(peers); // on this timer, so that an idle member wakes no more often
        return Behaviors.same();
    }

    private void findMajority() {
        Machine machine = member.machineState().machine();
        List<Long> voters = machine == null
                ? List.of()
                : MemberRecord.voters(member.raftState().asVoting(machine.members()));
        long now = env.clock().monotonicMillis();
        List<Long> connected = voters.stream()
                .filter(voter -> peerState.connections.isConnected(voter, now))
                .toList();
        peerState.distances.findMajority(connected, voters.size() / 2);
    }

    /** Pings the peers that have not been heard yet, unmeasured: the first election waits for them. */
    private Behavior<Command> onGreet(TimerScheduler<Command> timers) {
        long now = env.clock().monotonicMillis();
        List<Long> unheard = member.peers()
                .sorted()
                .filter(peer -> !peerState.connections.isConnected(peer, now))
                .toList();
        if (member.machineState().machine() != null && unheard.isEmpty()
                || now - startedMillis > Connections.MEETING_MILLIS) {
            timers.cancel(Probe.GREET);
        } else {
            unheard.forEach(peer -> ping(peer, PeerMessage.RoundTrip.UNTIMED));
        }
        return Behaviors.same();
    }

    /** A ping or its echo. Both carry all that this member announces about itself. */
    public static PeerMessage.RoundTrip roundTrip(MemberContext member, long sentNanos, boolean echo) {
        MemberEnvironment env = member.env();
        PeerState peerState = member.peerState();
        return new PeerMessage.RoundTrip(
                sentNanos,
                echo,
                Protocol.CURRENT.number(),
                peerState.histories.snapshot(),
                env.clock().wallMillis(),
                env.settings().limits().sizes().entryBytesMax(),
                member.raftState().stall().isOwn(env.clock().monotonicMillis()),
                env.settings().reconfiguration().replica(),
                peerState.candidacy(env.clock().monotonicMillis()),
                peerState.histories.own(),
                peerState.distances.majorityMicros());
    }

    private void probe(long peer) {
        ProbedLink link = links.computeIfAbsent(peer, ProbedLink::new);
        if (link.isSilent()) {
            env.meters().peers().sendFailures.of(Long.toHexString(peer)).increment();
            setActive(peer, false);
        }
        long now = env.clock().monotonicNanos();
        link.sent(now);
        peerState.connections.probed(peer, env.clock().monotonicMillis());
        ping(peer, now);
    }

    private void ping(long peer, long sentNanos) {
        peerState.send(peer, roundTrip(member, sentNanos, false));
    }

    private Behavior<Command> onEchoed(Echoed echo) {
        ProbedLink link = links.get(echo.from());
        if (link != null && link.answered(echo, env.clock().wallMillis())) {
            peerState.distances.measured(echo.from(), echo.arrivedNanos() - echo.sentNanos());
            env.meters().peers().roundTrips.of(Long.toHexString(echo.from())).add(link.roundTripNanos());
            env.meters().peers().lastRoundTrips.put(Long.toHexString(echo.from()), link.roundTripNanos());
            peerState.connections.heard(echo.from(), env.clock().monotonicMillis());
            setActive(echo.from(), true);
        }
        return Behaviors.same();
    }

    private void setActive(long peer, boolean isActive) {
        Boolean before = active.put(peer, isActive);
        env.meters().peers().active(Long.toHexString(peer), isActive);
        if (before == null || before != isActive) {
            logActive(peer, isActive);
        }
    }

    private void logActive(long peer, boolean isActive) {
        (isActive ? LOG.atInfo() : LOG.atWarn())
                .addKeyValue("local-member-id", Long.toHexString(env.settings().memberId()))
                .addKeyValue("peer-id", Long.toHexString(peer))
                .log(isActive ? "peer became active" : "peer became inactive");
    }
}
