package dev.akkad.member.peer.state;

import dev.akkad.member.runtime.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How long each peer has been continuously connected, according to {@code PeerProbe}; for the strict reconfiguration
 * check.
 */
public final class Connections {
    /**
     * Peers are probed every second. A longer gap than this is a lost connection; a shorter one may be a local pause.
     */
    public static final long GAP_MILLIS_MAX = 3_000;

    /** For this long after its start a member greets its peers, and hastens the first election once they answer. */
    public static final long MEETING_MILLIS = 5_000;

    /** For a new member to start and to answer. */
    private static final long ARRIVAL_MILLIS = 10_000;

    private record Heard(long sinceMillis, long lastMillis, boolean isBroken) {
        boolean isConnected(long nowMillis) {
            return !isBroken && nowMillis - lastMillis <= GAP_MILLIS_MAX;
        }
    }

    private final Map<Long, Heard> heard = new ConcurrentHashMap<>();
    private final Map<Long, Long> firstProbeMillis = new ConcurrentHashMap<>();

    public void heard(long peer, long nowMillis) {
        heard.compute(peer, (id, before) -> {
            boolean goesOn = before != null && before.isConnected(nowMillis);
            return new Heard(goesOn ? before.sinceMillis() : nowMillis, nowMillis, false);
        });
    }

    /** Counts a peer as connected from its first message, without waiting for the next probe. */
    public void met(long peer, Clock clock) {
        if (!heard.containsKey(peer)) {
            heard(peer, clock.monotonicMillis());
        }
    }

    /** The connection to {@code peer} has broken: it counts as disconnected until it answers a probe again. */
    public void broke(long peer) {
        heard.computeIfPresent(peer, (id, before) -> new Heard(before.sinceMillis(), before.lastMillis(), true));
    }

    public void probed(long peer, long nowMillis) {
        firstProbeMillis.putIfAbsent(peer, nowMillis);
    }

    /** Whether {@code peer} has never answered, and has not had the time to. */
    public boolean isAwaited(long peer, long nowMillis) {
        return !heard.containsKey(peer) && nowMillis - firstProbeMillis.getOrDefault(peer, nowMillis) < ARRIVAL_MILLIS;
    }

    /** Forgets removed members. */
    public void keepOnly(Collection<Long> peers) {
        heard.keySet().retainAll(peers);
        firstProbeMillis.keySet().retainAll(peers);
    }

    /** When {@code peer} last answered; empty if it never has. */
    public OptionalLong lastHeardMillis(long peer) {
        Heard last = heard.get(peer);
        return last == null ? OptionalLong.empty() : OptionalLong.of(last.lastMillis());
    }

    public boolean isConnected(long peer, long nowMillis) {
        return isConnectedFor(peer, Duration.ZERO, nowMillis);
    }

    /** Whether {@code peer} is connected and has been for {@code atLeast}. */
    public boolean isConnectedFor(long peer, Duration atLeast, long nowMillis) {
        Heard last = heard.get(peer);
        return last != null && last.isConnected(nowMillis) && nowMillis - last.sinceMillis() >= atLeast.toMillis();
    }
}
