package dev.akkad.tools.client;

import dev.akkad.base.DaemonThreads;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchProgressRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.tools.client.Rpcs.WatchCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches that survive lost connections: each is recreated from the revision it had reached, at the next endpoint if
 * necessary.
 *
 * <p>Watches are numbered from 0 in order of creation, and responses carry that number.
 */
public final class WatchStream implements AutoCloseable {

    private static final long TIMEOUT_SECONDS_MAX = 32;
    /** Makes a member without a leader refuse or end the stream, so that we move to another. */
    static final List<String> METADATA = List.of("hasleader", "true");

    private final Client client;
    private final Consumer<WatchResponse> events;
    private final Consumer<RpcException> failed;
    private final ExecutorService worker = Executors.newSingleThreadExecutor(DaemonThreads.factory("watch"));

    private final List<WatchCreateRequest> watches = new ArrayList<>();
    private Client.@Nullable Stream stream;
    private volatile boolean closed;
    private long timeoutSeconds = 2;

    private WatchStream(Client client, Consumer<WatchResponse> events, Consumer<RpcException> failed) {
        this.client = client;
        this.events = events;
        this.failed = failed;
    }

    /**
     * @param client supplies the settings; the stream has its own connection and thread
     * @param events receives events, progress notifications and cancellations; may block
     * @param failed receives the error that ends the stream for good
     * @param warnings receives the unreachable endpoints while they are retried
     */
    public static WatchStream open(
            Client client, Consumer<WatchResponse> events, Consumer<RpcException> failed, Consumer<String> warnings) {
        return new WatchStream(client.copy().reportingTo(warnings), events, failed);
    }

    public void create(WatchCreateRequest request) {
        later(() -> {
            WatchCreateRequest numbered =
                    request.toBuilder().setWatchId(watches.size()).build();
            watches.add(numbered);
            Client.Stream open = stream;
            if (open != null) {
                open.send(message(numbered));
            } else if (watches.size() == 1) {
                reopen();
            }
        });
    }

    /** Requests a progress notification. */
    public void requestProgress() {
        later(() -> {
            Client.Stream open = stream;
            if (open != null) {
                open.send(WatchRequest.newBuilder()
                        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                        .build());
            }
        });
    }

    private static WatchRequest message(WatchCreateRequest watch) {
        return WatchRequest.newBuilder().setCreateRequest(watch).build();
    }

    private void reopen() {
        while (!closed && stream == null && !watches.isEmpty()) {
            try {
                stream = client.open(
                        WatchCalls.WATCH,
                        message(watches.get(0)),
                        false,
                        METADATA,
                        this::later,
                        this::received,
                        this::lost,
                        Deadline.after(Duration.ofSeconds(timeoutSeconds)));
                for (WatchCreateRequest watch : watches.subList(1, watches.size())) {
                    stream.send(message(watch));
                }
            } catch (RpcException e) {
                if (e.tried().isEmpty()) {
                    timeoutSeconds = Math.min(2 * timeoutSeconds, TIMEOUT_SECONDS_MAX); // a login may take long
                    later(() -> lost(e));
                    return;
                }
                client.reportUnreachable();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void received(WatchResponse response) {
        int id = (int) response.getWatchId();
        long next = next(response);
        if (response.getCreated() && !response.getCanceled()) {
            resumeAt(id, next, true);
            return;
        }
        events.accept(response);
        if (!response.getCanceled()) {
            resumeAt(id, next, false);
        }
    }

    /** The revision to resume from. While a watch catches up, the header's revision is ahead of its events. */
    private static long next(WatchResponse response) {
        int events = response.getEventsCount();
        return 1
                + (events == 0
                        ? response.getHeader().getRevision()
                        : response.getEvents(events - 1).getKv().getModRevision());
    }

    /** Records where a watch resumes; with {@code onlyIfUnset}, only if it has no start revision yet. */
    private void resumeAt(int id, long revision, boolean onlyIfUnset) {
        if (id < 0 || id >= watches.size()) {
            return;
        }
        WatchCreateRequest watch = watches.get(id);
        boolean isAhead = revision > watch.getStartRevision() && !(onlyIfUnset && watch.getStartRevision() != 0);
        if (isAhead) {
            watches.set(id, watch.toBuilder().setStartRevision(revision).build());
        }
    }

    private void lost(@Nullable RpcException end) {
        stream = null;
        if (end != null && !end.isTransient()) {
            failed.accept(end);
            return;
        }
        try {
            client.failOver(Deadline.NEVER);
            reopen();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void later(Runnable task) {
        try {
            worker.execute(task);
        } catch (RejectedExecutionException e) {
            // The stream has been closed.
        }
    }

    @Override
    public void close() {
        closed = true;
        worker.shutdownNow();
        client.close();
    }
}
