package dev.akkad.tools.client;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Keeps one connection to the first endpoint that responds, and records why the others failed. */
final class Dialer {
    /** The minimum ping interval, as in gRPC for Go: servers drop clients that ping more often. */
    private static final long KEEP_ALIVE_MILLIS_MIN = 10_000;

    /** How long an endpoint gets before the next one is dialed in parallel. */
    private static final Duration HEAD_START = Duration.ofMillis(100);

    /** What gRPC for Go uses when the dial or keep-alive timeout is 0. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

    /** How long the members that can serve get before one that is still starting will do. */
    private static final long PREFERENCE_MILLIS = 500;

    private record Attempt(int index, Connection dialled, EventLoop loop) {
        CompletableFuture<Connection> connection() {
            return dialled.ready();
        }

        void insistAfter(long millis) {
            var unused = loop.schedule(dialled::insist, millis, TimeUnit.MILLISECONDS);
        }
    }

    private final ClientSettings settings;
    private final Loops loops;
    private final Map<String, String> failures = new LinkedHashMap<>();
    private volatile @Nullable Connection connection;
    private int current;

    Dialer(ClientSettings settings, Loops loops) {
        this.settings = settings;
        this.loops = loops;
    }

    /** Returns the open connection, or dials each endpoint once; null if none responds. */
    @Nullable
    Connection connection(Deadline deadline) throws InterruptedException {
        Connection known = connection;
        if (known != null && known.isOpen()) {
            return known;
        }
        List<Attempt> pending = new ArrayList<>();
        try {
            return race(pending, deadline);
        } finally {
            for (Attempt loser : pending) {
                loser.insistAfter(0); // or a member that holds its clients would keep the connection
                var unused = loser.connection().thenAccept(Connection::close);
            }
        }
    }

    private @Nullable Connection race(List<Attempt> pending, Deadline deadline) throws InterruptedException {
        BlockingQueue<Attempt> finished = new LinkedBlockingQueue<>();
        int count = settings.addresses().size();
        long millis = deadline.atMost(orDefault(settings.dialTimeout()).toMillis());
        Deadline end = deadline;
        for (int begun = 0; !end.isOver() && (begun < count || !pending.isEmpty()); begun++) {
            if (begun < count) {
                Attempt attempt = dial((current + begun) % count, millis);
                var unused = attempt.connection().whenComplete((fresh, failure) -> finished.add(attempt));
                pending.add(attempt);
                end = begun + 1 < count ? deadline : deadline.within(orDefault(settings.dialTimeout()));
            }
            if (begun + 1 >= count) {
                long delay = pending.size() == 1 ? 0 : Math.min(PREFERENCE_MILLIS, millis / 2);
                pending.forEach(attempt -> attempt.insistAfter(delay));
            }
            Attempt done = finished.poll(
                    end.atMost(begun + 1 < count ? HEAD_START.toMillis() : millis), TimeUnit.MILLISECONDS);
            // Not remove(done): linking a record's equals takes 10 ms.
            if (done != null && pending.removeIf(attempt -> attempt.index() == done.index()) && adopt(done)) {
                return connection;
            }
        }
        // If the deadline shortened this attempt, an earlier attempt's error is more informative.
        boolean isWhole = millis >= orDefault(settings.dialTimeout()).toMillis();
        pending.forEach(silent -> failures.merge(
                name(silent), "no answer within " + Deadline.text(millis), (before, now) -> isWhole ? now : before));
        return null;
    }

    private static Duration orDefault(Duration timeout) {
        return timeout.isZero() ? DEFAULT_TIMEOUT : timeout;
    }

    private Attempt dial(int index, long millis) {
        Address address = settings.addresses().get(index);
        EventLoop loop = loops.next();
        return new Attempt(
                index,
                loops.dial(
                        address.socketAddress(),
                        address.authority(),
                        engine(address),
                        (int) Math.min(millis, Integer.MAX_VALUE),
                        loop),
                loop);
    }

    private boolean adopt(Attempt done) throws InterruptedException {
        try {
            Connection fresh = done.connection().get();
            failures.remove(name(done));
            current = done.index();
            connection = fresh;
            schedulePing(fresh);
            return true;
        } catch (ExecutionException e) {
            failures.put(name(done), Reasons.of(e));
            return false;
        }
    }

    private String name(Attempt attempt) {
        return settings.addresses().get(attempt.index()).text();
    }

    private @Nullable SSLEngine engine(Address address) {
        if (!settings.usesTls(address)) {
            return null;
        }
        if (settings.tls() == null) {
            throw new IllegalStateException("no TLS for " + address.text());
        }
        return Loops.engine(settings.tls().current(), address.host(), address.port());
    }

    /** Makes the endpoint that {@code other} uses the first to be dialed. */
    void beginLike(Dialer other) {
        current = other.current;
    }

    /** Makes the next endpoint the first to be dialed. */
    void next() {
        current = (current + 1) % settings.addresses().size();
        Connection known = connection;
        if (known != null && settings.addresses().size() > 1) {
            known.close();
            connection = null;
        }
    }

    /** The endpoints that failed, each with its reason. */
    String tried() {
        StringBuilder text = new StringBuilder();
        failures.forEach((address, reason) -> text.append(text.isEmpty() ? "" : "; ")
                .append(address)
                .append(": ")
                .append(reason));
        if (!text.isEmpty() && settings.tls() != null) {
            settings.tls()
                    .flaw()
                    .ifPresent(flaw ->
                            text.append("; the renewed files cannot be used: ").append(flaw));
        }
        return text.toString();
    }

    void schedulePing(Connection fresh) {
        if (settings.keepAliveTime().isZero()) {
            return; // turned off, as in etcdctl
        }
        long pause = Math.max(settings.keepAliveTime().toMillis(), KEEP_ALIVE_MILLIS_MIN);
        schedule(() -> ping(fresh), fresh, pause);
    }

    private void ping(Connection pinged) {
        if (!pinged.hasCalls()) { // servers drop clients that ping without an open call
            schedulePing(pinged);
            return;
        }
        pinged.ping();
        schedule(
                () -> checkPing(pinged),
                pinged,
                orDefault(settings.keepAliveTimeout()).toMillis());
    }

    private void checkPing(Connection pinged) {
        if (pinged.isSilent()) {
            pinged.abandon("keepalive ping failed to receive ACK within timeout");
        } else {
            schedulePing(pinged);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The loop ends with the client.
    private static void schedule(Runnable task, Connection connection, long millis) {
        if (!connection.isLost()) {
            connection.loop().schedule(task, millis, TimeUnit.MILLISECONDS);
        }
    }

    void close() {
        Connection known = connection;
        if (known != null) {
            known.close();
        }
    }
}
