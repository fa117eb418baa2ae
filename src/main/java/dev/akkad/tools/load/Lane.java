package dev.akkad.tools.load;

import dev.akkad.machine.wire.GrpcCode;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The clients and measurements of one thread. Only that thread uses it between {@link #begin} and {@link #tally}.
 *
 * <p>A latency counts if its request ends inside the measured window; with a fixed number of requests, if the request
 * began after the warm-up; with a {@link Pace}, if it was due after the warm-up, however late it ends. Errors count
 * throughout, warm-up included.
 */
public final class Lane {
    private final Latencies latencies = new Latencies();
    private final Map<Integer, ErrorCount> errors = new TreeMap<>();
    private final CompletableFuture<Void> idle = new CompletableFuture<>();
    private final SplittableRandom random;

    /** Clients that wait for the next request to be due. */
    private final ArrayDeque<LoadClient> free = new ArrayDeque<>();

    private @Nullable Pace pace;
    private boolean alarmSet;
    private long fromNanos;
    private long toNanos;
    private boolean bounded;
    private long budget;
    private int active;
    private long lastNanos;
    private long ended;

    public Lane(long seed) {
        random = new SplittableRandom(seed);
    }

    public SplittableRandom random() {
        return random;
    }

    /**
     * The measurements so far.
     *
     * @param ended all completed requests, measured or not
     * @param unsent requests of an even stream for which no client was free
     */
    public record Tally(
            Latencies latencies,
            Map<Integer, ErrorCount> errors,
            int active,
            long lastNanos,
            long ended,
            long unsent) {}

    /** @param total requests to count, or negative to count what ends before {@code toNanos} */
    void begin(int clients, long fromNanos, long toNanos, long total) {
        active = clients;
        this.fromNanos = fromNanos;
        this.toNanos = toNanos;
        bounded = total >= 0;
        budget = total;
        lastNanos = fromNanos;
        if (clients == 0) {
            idle.complete(null);
        }
    }

    /** Makes the requests an even stream. Without it, each follows its client's last answer. */
    void pace(Pace even) {
        pace = even;
    }

    /** A client has no request in flight: it sends the next one now, or when that is due, or stops. */
    public void next(LoadClient client, long nowNanos) {
        if (pace != null) {
            free.add(client);
            sendDue(pace, nowNanos);
        } else if (client.canSend() && mayBegin(nowNanos)) {
            client.send(nowNanos);
        } else {
            stopped();
        }
    }

    private void sendDue(Pace even, long nowNanos) {
        while (!free.isEmpty()) {
            long dueNanos = even.dueNanos();
            boolean over = bounded ? dueNanos - fromNanos >= 0 && budget <= 0 : dueNanos - toNanos >= 0;
            if (!over && dueNanos - nowNanos > 0) {
                wakeAfter(even, dueNanos - nowNanos);
                return;
            }
            LoadClient client = free.remove();
            if (!over && client.canSend() && mayBegin(dueNanos)) {
                even.take();
                client.send(dueNanos);
            } else {
                stopped();
            }
        }
    }

    private void wakeAfter(Pace even, long delayNanos) {
        if (!alarmSet) {
            alarmSet = true;
            even.alarm().set(delayNanos, nowNanos -> {
                alarmSet = false;
                sendDue(even, nowNanos);
            });
        }
    }

    /** Whether a request may begin at this time. */
    boolean mayBegin(long nowNanos) {
        if (!bounded) {
            return nowNanos - toNanos < 0;
        }
        if (nowNanos - fromNanos < 0) {
            return true;
        }
        return budget-- > 0;
    }

    public void succeeded(long startNanos, long nowNanos) {
        ended++;
        boolean counts = bounded || pace != null
                ? startNanos - fromNanos >= 0
                : nowNanos - fromNanos >= 0 && nowNanos - toNanos < 0;
        if (counts) {
            latencies.add(nowNanos - startNanos);
            lastNanos = nowNanos;
        }
    }

    public void failed(GrpcCode status, String text) {
        ended++;
        errors.merge(status.number(), new ErrorCount(1, text), ErrorCount::and);
    }

    /** A request has ended. */
    public void ended(long startNanos, long nowNanos, GrpcCode status, String text) {
        if (status == GrpcCode.OK) {
            succeeded(startNanos, nowNanos);
        } else {
            failed(status, text);
        }
    }

    /** A client has finished: it has no request in flight and sends no more. */
    void stopped() {
        if (--active == 0) {
            idle.complete(null);
        }
    }

    /** Completes once every client has stopped. A client that fails it ends the load. */
    public CompletableFuture<Void> idle() {
        return idle;
    }

    Tally tally() {
        long unsent = pace == null ? 0 : bounded ? budget : pace.leftBefore(toNanos);
        return new Tally(latencies.copy(), Map.copyOf(errors), active - free.size(), lastNanos, ended, unsent);
    }
}
