package dev.akkad.member.state;

import dev.akkad.member.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Since when each other member answers without a gap, as {@code PeerProbe} sees it: for etcd's strict check. */
public final class Connections {
    /** An answer a second is asked for; so much silence is a lost connection, less may be a pause of ours. */
    public static final long GAP_MILLIS_MAX = 3_000;

    private record Heard(long sinceMillis, long lastMillis) {}

    private final Map<Long, Heard> heard = new ConcurrentHashMap<>();

    public void heard(long peer, long nowMillis) {
        heard.compute(peer, (id, before) -> {
            boolean goesOn = before != null && nowMillis - before.lastMillis() <= GAP_MILLIS_MAX;
            return new Heard(goesOn ? before.sinceMillis() : nowMillis, nowMillis);
        });
    }

    /** Anything came from a member that has never answered: it counts from now, not from the next probe. */
    public void met(long peer, Clock clock) {
        if (!heard.containsKey(peer)) {
            heard(peer, clock.monotonicMillis());
        }
    }

    /** Forgets who is no member any more. */
    public void keepOnly(Collection<Long> peers) {
        heard.keySet().retainAll(peers);
    }

    public boolean isConnected(long peer, long nowMillis) {
        return isConnectedFor(peer, Duration.ZERO, nowMillis);
    }

    /** Whether {@code peer} has answered for at least so long, and still does. */
    public boolean isConnectedFor(long peer, Duration atLeast, long nowMillis) {
        Heard last = heard.get(peer);
        return last != null
                && nowMillis - last.lastMillis() <= GAP_MILLIS_MAX
                && nowMillis - last.sinceMillis() >= atLeast.toMillis();
    }
}
