package dev.akkad.tools.client;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.health.HealthCheckRequest;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.tools.client.Rpcs.HealthCalls;
import dev.akkad.tools.client.Rpcs.WatchCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Every revision of a cluster, whole and in order, from a watch on all keys. It does not reconnect: only the caller can
 * tell whether it would meet the same history. While nobody polls, flow control pauses the watch. Not thread-safe.
 *
 * <p>It asks for fragments only after a response that was too large for its heap. etcd's time to cut them grows with
 * the square of the events, to minutes for one large delete.
 *
 * <p>Beside its watch it keeps a stream of gRPC's health service open. A member's metrics count both, and so a cut-over
 * can tell replicators and backups from the clients that it must not leave behind.
 */
public final class ChangeFeed implements AutoCloseable {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    /** With this hint, akkad delays events by up to 100 ms and sends them in batches. etcd ignores it. */
    private static final List<String> BATCHED = Stream.concat(
                    WatchStream.METADATA.stream(), Stream.of("akkad-watch-batches", "true"))
            .toList();

    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);
    private static final int WHOLE_BYTES_MAX =
            (int) Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 12);

    /** The events of one revision, and when the last of them arrived. */
    public record Revision(long number, List<Event> events, Instant arrival) {}

    /** The cluster no longer has the next revision. */
    public static final class GapException extends Exception {
        private static final long serialVersionUID = 1L;

        GapException(String message) {
            super(message);
        }
    }

    private record Callback(Runnable task, Instant arrival) {}

    private final BlockingQueue<Callback> callbacks = new LinkedBlockingQueue<>();
    private final RevisionJoiner joiner;
    private final Client client;
    private final List<String> metadata;
    private final Client.Stream badge;
    private Client.Stream stream;
    private boolean isFragmented;
    private long responses;
    private @Nullable WatchResponse response;
    private @Nullable RpcException end;

    /** @param deadline for connecting */
    public ChangeFeed(Client client, long firstRevision, boolean isBatched, Deadline deadline)
            throws RpcException, InterruptedException {
        this(client, firstRevision, isBatched, WHOLE_BYTES_MAX, deadline);
    }

    ChangeFeed(Client client, long firstRevision, boolean isBatched, int wholeBytesMax, Deadline deadline)
            throws RpcException, InterruptedException {
        this.client = client.pinned(deadline);
        this.metadata = isBatched ? BATCHED : WatchStream.METADATA;
        this.joiner = new RevisionJoiner(firstRevision);
        this.badge = this.client.open(
                HealthCalls.WATCH,
                HealthCheckRequest.getDefaultInstance(),
                true,
                List.of(),
                Runnable::run,
                status -> {},
                failure -> {},
                deadline);
        this.stream = open(WatchCalls.WATCH.limitedTo(wholeBytesMax), deadline);
    }

    private Client.Stream open(Rpc<WatchResponse> rpc, Deadline deadline) throws RpcException, InterruptedException {
        WatchCreateRequest watch = WatchCreateRequest.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setStartRevision(joiner.next())
                .setFragment(isFragmented)
                .build();
        return client.open(
                rpc,
                WatchRequest.newBuilder().setCreateRequest(watch).build(),
                false,
                metadata,
                task -> callbacks.add(new Callback(task, Instant.now())),
                received -> response = received,
                failure -> end = failure == null ? RpcException.lost() : failure,
                deadline);
    }

    /**
     * Returns the revisions that have arrived, perhaps none. An error is thrown after all revisions before it.
     *
     * @param timeout how long to wait for a response if there is none
     */
    public List<Revision> poll(Duration timeout) throws RpcException, GapException, InterruptedException {
        joiner.requireUnbroken();
        if (end != null && end.code() == GrpcCode.RESOURCE_EXHAUSTED && !isFragmented) {
            isFragmented = true;
            stream = open(WatchCalls.WATCH, Deadline.after(LOGIN_TIMEOUT));
            end = null;
        }
        if (end != null) {
            throw end;
        }
        List<Revision> revisions = new ArrayList<>();
        Callback first = callbacks.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        if (first != null) {
            List<Callback> due = new ArrayList<>(List.of(first));
            callbacks.drainTo(due);
            due.forEach(callback -> run(callback, revisions));
        }
        return revisions;
    }

    /** How many have been polled. It also rises within a revision, whose fragments may take etcd many minutes. */
    public long responses() {
        return responses;
    }

    private void run(Callback callback, List<Revision> revisions) {
        callback.task().run();
        if (response != null) {
            responses++;
            joiner.add(response, callback.arrival(), revisions::add);
            response = null;
        }
    }

    @Override
    public void close() {
        stream.cancel();
        badge.cancel();
    }
}
