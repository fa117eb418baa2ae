package dev.akkad.api.limit;

import dev.akkad.member.runtime.settings.QueueLimits;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the calls that wait for a limit. One client may hold a tenth of the member's {@link QueueLimits}, and all of
 * them a quarter. They take no room from calls that are under no limit. Thread-safe.
 */
public final class WaitingRoom {
    private static final int CLIENT_DIVISOR = 10;
    private static final int TOTAL_DIVISOR = 4;

    private final QueueLimits limits;
    private final Map<String, Held> byClient = new HashMap<>();
    private Held total = Held.NONE;

    private record Held(int calls, long bytes) {
        static final Held NONE = new Held(0, 0);

        Held plus(Held other) {
            return new Held(calls + other.calls, bytes + other.bytes);
        }
    }

    WaitingRoom(QueueLimits limits) {
        this.limits = limits;
    }

    /** Returns false if there is no room. */
    public synchronized boolean enter(String client, int bytes) {
        if (isFull(total, TOTAL_DIVISOR) || isFull(byClient.getOrDefault(client, Held.NONE), CLIENT_DIVISOR)) {
            return false;
        }
        add(client, new Held(1, bytes));
        return true;
    }

    public synchronized void leave(String client, int bytes) {
        add(client, new Held(-1, -bytes));
    }

    private boolean isFull(Held held, int divisor) {
        return held.calls() >= limits.requests() / divisor || held.bytes() >= limits.proposalBytes() / divisor;
    }

    private void add(String client, Held change) {
        total = total.plus(change);
        if (byClient.merge(client, change, Held::plus).calls() == 0) {
            byClient.remove(client);
        }
    }
}
