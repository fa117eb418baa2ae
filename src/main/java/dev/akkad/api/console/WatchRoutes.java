package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.api.call.EventLoop;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.member.health.meter.WatchMeters;
import dev.akkad.member.watch.StreamSummary;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The screen Watches: the sums, and the streams with the longest backlog. Only root gets here. */
final class WatchRoutes {
    private static final int STREAMS_SHOWN = 50;
    /** How long the sessions get to describe themselves. */
    private static final long COLLECT_MILLIS = 200;
    /** One round of descriptions serves all viewers for so long. */
    private static final long KEPT_MILLIS = 1000;

    private static final int KEY_BYTES_MAX = 256;

    private static final Comparator<StreamSummary> SHORTEST_BACKLOG_FIRST = Comparator.<StreamSummary>comparingLong(
                    stream -> stream.reached() == 0 ? Long.MIN_VALUE : -stream.reached())
            .thenComparingInt(StreamSummary::queuedEvents)
            .thenComparingInt(StreamSummary::watchers);

    private final Inspection member;
    private final EventLoop loop;
    private @Nullable CompletableFuture<ObjectNode> round;

    WatchRoutes(Inspection member, EventLoop loop) {
        this.member = member;
        this.loop = loop;
    }

    void watches(Exchange exchange) {
        if (round == null) {
            round = collect();
            loop.after(KEPT_MILLIS, () -> round = null);
        }
        var unused = round.thenAccept(exchange::answer);
    }

    private CompletableFuture<ObjectNode> collect() {
        PriorityQueue<StreamSummary> worst = new PriorityQueue<>(SHORTEST_BACKLOG_FIRST);
        member.describeWatches(stream -> {
            synchronized (worst) {
                worst.add(stream);
                if (worst.size() > STREAMS_SHOWN) {
                    worst.remove();
                }
            }
        });
        CompletableFuture<ObjectNode> collected = new CompletableFuture<>();
        loop.after(COLLECT_MILLIS, () -> {
            synchronized (worst) {
                collected.complete(json(
                        worst.stream().sorted(SHORTEST_BACKLOG_FIRST.reversed()).toList()));
            }
        });
        return collected;
    }

    private ObjectNode json(List<StreamSummary> streams) {
        WatchMeters meters = member.member().meters().watches();
        ObjectNode json = Json.object()
                .put("revision", member.member().status().store().revision())
                .put("sessions", meters.sessions.sum())
                .put("watchers", meters.watchers.sum())
                .put("slow", meters.slowWatchers.sum())
                .put("waiting", meters.pendingEvents.sum());
        ArrayNode rows = json.putArray("streams");
        for (StreamSummary stream : streams) {
            ArrayNode ranges = rows.addObject()
                    .put("client", stream.client())
                    .put("watchers", stream.watchers())
                    .put("reached", stream.reached())
                    .put("waiting", stream.queuedEvents())
                    .putArray("ranges");
            stream.ranges()
                    .forEach(range -> ranges.addObject()
                            .put("key", Json.bytes(range.key(), KEY_BYTES_MAX))
                            .put("end", Json.bytes(range.end(), KEY_BYTES_MAX))
                            .put("prefix", range.equals(KeyRange.prefixed(range.key()))));
        }
        return json;
    }
}
