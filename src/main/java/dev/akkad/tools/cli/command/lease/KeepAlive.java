package dev.akkad.tools.cli.command.lease;

import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Renews one lease over one stream, and reopens the stream when it fails or times out. Not thread-safe. */
final class KeepAlive implements AutoCloseable {
    private static final long ATTEMPT_MILLIS_MIN = 500;
    private static final long ATTEMPT_MILLIS_MAX = 5000;

    private final Client client;
    private final LeaseKeepAliveRequest request;
    /** The responses of the current stream, followed by its error. */
    private BlockingQueue<Object> received = new LinkedBlockingQueue<>();

    private Client.@Nullable Stream stream;
    private long attemptMillis = ATTEMPT_MILLIS_MAX;
    private long sentNanos;

    KeepAlive(Client client, long id) {
        this.client = client;
        this.request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    /** Keeps attempts short enough to try another member before the lease expires. */
    void adaptTimeoutTo(long ttlSeconds) {
        attemptMillis = Math.max(ATTEMPT_MILLIS_MIN, Math.min(ATTEMPT_MILLIS_MAX, ttlSeconds * 1000 / 5));
    }

    /** Returns the server's response, whose TTL is 0 if the lease is gone. */
    LeaseKeepAliveResponse renew(Deadline deadline) throws RpcException, InterruptedException {
        while (true) {
            try {
                LeaseKeepAliveResponse answer = attempt(deadline.within(Duration.ofMillis(attemptMillis)));
                adaptTimeoutTo(answer.getTTL());
                return answer;
            } catch (RpcException e) {
                close();
                boolean mayLogIn = e.isStaleToken() && !client.settings().user().isEmpty();
                if (!(e.isTransient() || mayLogIn) || deadline.isOver()) {
                    throw e;
                }
                attemptMillis = Math.min(ATTEMPT_MILLIS_MAX, attemptMillis * 3 / 2); // every member may be this slow
                client.failOver(deadline);
            }
        }
    }

    private LeaseKeepAliveResponse attempt(Deadline deadline) throws RpcException, InterruptedException {
        sentNanos = System.nanoTime();
        if (stream == null) {
            BlockingQueue<Object> fresh = new LinkedBlockingQueue<>();
            received = fresh;
            stream = client.open(
                    LeaseCalls.KEEP_ALIVE,
                    request,
                    false,
                    List.of(),
                    Runnable::run,
                    fresh::add,
                    end -> fresh.add(end == null ? RpcException.lost() : end),
                    deadline);
        } else {
            stream.send(request);
        }
        Object next = received.poll(deadline.atMost(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
        if (next instanceof LeaseKeepAliveResponse answer) {
            return answer;
        }
        throw next instanceof RpcException failure ? failure : RpcException.timedOut("");
    }

    /** When the last renewal was sent. The lease lasts at least its TTL from then. */
    long sentNanos() {
        return sentNanos;
    }

    /** Waits until a third of the TTL has passed, or the stream ends. */
    void awaitNextRenewal(long ttlSeconds) throws InterruptedException {
        long left = TimeUnit.SECONDS.toNanos(ttlSeconds) / 3 - (System.nanoTime() - sentNanos);
        Object end = received.poll(left, TimeUnit.NANOSECONDS);
        if (end != null) {
            received.add(end);
        }
    }

    @Override
    public void close() {
        if (stream != null) {
            stream.cancel();
            stream = null;
        }
    }
}
