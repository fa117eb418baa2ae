package dev.akkad.member.peer.state;

import dev.akkad.member.peer.codec.MemberReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Each peer's last report, however old, and whom the peers reach. Times are monotonic. Thread-safe. */
public final class PeerReports {
    /** Between two reports of a member at rest. */
    public static final long INTERVAL_MILLIS = 15_000;

    /** An older report is still shown, but is evidence of nothing. */
    public static final long CURRENT_MILLIS = INTERVAL_MILLIS + 10_000;

    /** @param atMillis when it arrived */
    public record Received(MemberReport report, long atMillis) {
        boolean isCurrent(long nowMillis) {
            return nowMillis - atMillis <= CURRENT_MILLIS;
        }
    }

    private final Map<Long, Received> received = new HashMap<>();

    /** By member: when a current report that named it as heard was last replaced. */
    private final Map<Long, Long> reachedUntilMillis = new HashMap<>();

    public synchronized void told(long peer, MemberReport report, long nowMillis) {
        Received before = received.put(peer, new Received(report, nowMillis));
        if (before != null && before.isCurrent(nowMillis)) {
            before.report().heard().forEach(member -> reachedUntilMillis.put(member, nowMillis));
        }
    }

    /** Forgets removed members. */
    public synchronized void keepOnly(Collection<Long> peers) {
        received.keySet().retainAll(peers);
        reachedUntilMillis.keySet().retainAll(peers);
    }

    public synchronized @Nullable Received of(long peer) {
        return received.get(peer);
    }

    /** Whether the peer has last reported that its disk is full, or so nearly full that it limits deletes. */
    public synchronized boolean isNearlyFull(long peer) {
        Received last = received.get(peer);
        return last != null && (last.report().diskFull() || last.report().roomBytes() > 0);
    }

    /** The highest commit index that a peer has reported. */
    public synchronized long committed() {
        return received.values().stream()
                .mapToLong(each -> each.report().committed())
                .reduce(0, Math::max);
    }

    /** The current reports that limit deletes. Nobody waits for a replica. */
    synchronized List<Received> shortOfRoom(long nowMillis) {
        List<Received> found = new ArrayList<>(0);
        for (Received each : received.values()) {
            if (each.report().roomBytes() > 0 && !each.report().replica() && each.isCurrent(nowMillis)) {
                found.add(each);
            }
        }
        return found;
    }

    /** Whether some peer reaches {@code member}, or did within {@code period}. False if reports are missing or old. */
    public synchronized boolean wasReached(long member, Duration period, long nowMillis) {
        Long until = reachedUntilMillis.get(member);
        return until != null && nowMillis - until < period.toMillis()
                || received.values().stream()
                        .anyMatch(each -> each.isCurrent(nowMillis)
                                && each.report().heard().contains(member));
    }
}
