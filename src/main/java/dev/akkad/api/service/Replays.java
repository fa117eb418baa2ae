package dev.akkad.api.service;

import dev.akkad.api.call.CallRecord;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.Demand;
import dev.akkad.api.limit.LimitMeter;
import dev.akkad.api.limit.Throttle;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Charges each response that a watch gets from before its creation as a read. A stream over its limit waits rather than
 * fails: a client that reconnects resumes all its watches from old revisions. On the stream's event loop.
 */
final class Replays {
    private record Watch(Demand demand, long createdAt) {}

    private final ClientLimits limits;
    private final CallRecord record;
    private final Map<Long, Watch> replaying = new HashMap<>();

    /** What the response that waits has yet to pass. */
    private @Nullable Queue<Throttle.Ticket> tickets;

    private boolean isCounted;

    Replays(ClientLimits limits, CallRecord record) {
        this.limits = limits;
        this.record = record;
    }

    void onCreated(Demand watch, WatchResponse created) {
        replaying.put(created.watchId(), new Watch(watch, created.revision()));
    }

    /** Call for each response as it arrives. Null if it is free. */
    @Nullable
    Demand demandOf(WatchResponse response) {
        Watch watch = replaying.get(response.watchId());
        if (watch == null || response.events().isEmpty() && !response.canceled()) {
            return null;
        }
        if (response.canceled() || response.events().get(0).event().revision().main() > watch.createdAt()) {
            replaying.remove(response.watchId());
            return null;
        }
        // The Go client waits for a lock by watching for one key's deletion.
        boolean isHandOver = watch.demand().ranges().get(0).isSingle()
                && response.events().size() == 1
                && response.events().get(0).event().kv().value().isEmpty();
        return isHandOver ? null : watch.demand();
    }

    /** Whether the response may be sent now; if not, ask again for the same one. */
    boolean passes(Demand watch, int bytes, long nowNanos) {
        if (tickets == null) {
            tickets = new ArrayDeque<>(limits.tickets(
                    new Demand(watch.client(), true, Demand.Kind.REPLAY, watch.ranges(), bytes), nowNanos));
            isCounted = false;
        }
        for (Throttle.Ticket ticket; (ticket = tickets.peek()) != null; tickets.remove()) {
            boolean isOver = ticket.tryPass(nowNanos) > 0;
            if (isOver && !isCounted) {
                isCounted = true;
                record.onLimited(0);
                limits.meter()
                        .count(
                                ticket.rule(),
                                ticket.rule().isDryRun() ? LimitMeter.Action.DRY_RUN : LimitMeter.Action.DELAYED,
                                watch.client(),
                                nowNanos);
            }
            if (isOver && !ticket.rule().isDryRun() && limits.isInForce(ticket.rule())) {
                ticket.enqueue(() -> {}); // it keeps its turn among the calls that wait, and its stream asks again
                return false;
            }
            ticket.close(0, true, nowNanos);
        }
        tickets = null;
        return true;
    }

    void close(long nowNanos) {
        if (tickets != null) {
            tickets.forEach(ticket -> ticket.close(0, false, nowNanos));
        }
    }
}
