package dev.akkad.ctl.command;

import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.LeaseCalls;
import dev.akkad.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Renews one lease over one stream, which is opened anew when it is lost or silent. Used by one thread. */
final class KeepAlive implements AutoCloseable {
    private static final long ATTEMPT_MILLIS_MIN = 500;
    private static final long ATTEMPT_MILLIS_MAX = 5000;

    private final Client client;
    private final LeaseKeepAliveRequest request;
    /** Answers of the present stream, then its end. */
    private BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

    private Client.@Nullable Stream stream;
    private long attemptMillis = ATTEMPT_MILLIS_MAX;
    private long askedNanos;

    KeepAlive(Client client, long id) {
        this.client = client;
        this.request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    /** Makes attempts short enough to leave another member time within the lease's life. */
    void expect(long ttlSeconds) {
        attemptMillis = Math.max(ATTEMPT_MILLIS_MIN, Math.min(ATTEMPT_MILLIS_MAX, ttlSeconds * 1000 / 5));
    }

    /** The server's answer: a time to live of 0 if the lease is gone. */
    LeaseKeepAliveResponse renew(Deadline deadline) throws RpcException, InterruptedException {
        while (true) {
            try {
                LeaseKeepAliveResponse answer = attempt(deadline.within(Duration.ofMillis(attemptMillis)));
                expect(answer.getTTL());
                return answer;
            } catch (RpcException e) {
                close();
                boolean mayLogIn =
                        e.isOfStaleToken() && !client.settings().user().isEmpty();
                if (!(e.isTransient() || mayLogIn) || deadline.isOver()) {
                    throw e;
                }
                attemptMillis = Math.min(ATTEMPT_MILLIS_MAX, attemptMillis * 3 / 2); // all of them may be that slow
                client.moveOn(deadline);
            }
        }
    }

    private LeaseKeepAliveResponse attempt(Deadline deadline) throws RpcException, InterruptedException {
        askedNanos = System.nanoTime();
        if (stream == null) {
            BlockingQueue<Object> fresh = new LinkedBlockingQueue<>();
            heard = fresh;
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
        Object next = heard.poll(deadline.atMost(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
        if (next instanceof LeaseKeepAliveResponse answer) {
            return answer;
        }
        throw next instanceof RpcException failure ? failure : RpcException.timedOut("");
    }

    /** When the last renewal was asked for: the lease lasts its time from then at least. */
    long askedNanos() {
        return askedNanos;
    }

    /** Waits until a third of the lease's time has passed, or the stream ends. */
    void rest(long ttlSeconds) throws InterruptedException {
        long left = TimeUnit.SECONDS.toNanos(ttlSeconds) / 3 - (System.nanoTime() - askedNanos);
        Object end = heard.poll(left, TimeUnit.NANOSECONDS);
        if (end != null) {
            heard.add(end);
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
