package dev.akkad.it.faults;

import static dev.akkad.it.cluster.Jetcd.await;
import static dev.akkad.it.cluster.Jetcd.bytes;

import dev.akkad.bench.compare.load.IncidentLoad.Impact;
import dev.akkad.it.cluster.Jetcd;
import dev.akkad.it.cluster.TestCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code IncidentLoad} does with Go's client, with jetcd and without measuring pauses. */
final class JetcdLoad implements AutoCloseable {
    private static final long DEADLINE_SECONDS = 10;
    private static final long TTL_SECONDS = 15;
    private static final int WATCHES = 6;

    private final Client client;
    private final ByteSequence end;
    private final long lease;
    private final ByteSequence lock;
    private final List<CompletableFuture<Boolean>> watches;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Queue<CompletableFuture<Boolean>> calls = new ConcurrentLinkedQueue<>();
    private final Queue<Failure> errors = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> renewedAfterStop = new CompletableFuture<>();

    private record Failure(String kind, Throwable cause) {}

    JetcdLoad(TestCluster cluster) {
        client = Jetcd.client(cluster);
        lease = Jetcd.lease(client, TTL_SECONDS);
        var unused = client.getLeaseClient().keepAlive(lease, Observers.observer(renewal -> {
            if (timer.isShutdown()) {
                renewedAfterStop.complete(true);
            }
        }));
        lock = await(client.getLockClient().lock(bytes("jetcd/lock/" + lease), lease))
                .getKey();
        end = bytes("jetcd/end/" + lease);
        long revision = await(put(end));
        watches = Stream.generate(() -> watch(end, revision + 1)).limit(WATCHES).toList();
        ByteSequence key = bytes("jetcd/key");
        repeat("put", 50, () -> put(key));
        repeat("get", 50, () -> client.getKVClient().get(key));
        repeat("watch", 200, () -> put(key).thenCompose(written -> watch(key, written)));
    }

    private CompletableFuture<Long> put(ByteSequence key) {
        return client.getKVClient()
                .put(key, key)
                .thenApply(put -> put.getHeader().getRevision());
    }

    /** Completes at the first event. jetcd reports each broken stream as an error, but resumes the watch. */
    private CompletableFuture<Boolean> watch(ByteSequence key, long revision) {
        CompletableFuture<Boolean> event = new CompletableFuture<>();
        WatchOption from = WatchOption.builder().withRevision(revision).build();
        Watch.Watcher watcher = client.getWatchClient().watch(key, from, response -> {
            if (!response.getEvents().isEmpty()) {
                event.complete(true);
            }
        });
        var unused = event.thenRunAsync(watcher::close);
        return event;
    }

    private void repeat(String kind, long millis, Supplier<CompletableFuture<?>> call) {
        Runnable start = () -> calls.add(call.get()
                .orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .handle((answer, error) -> error != null && errors.add(new Failure(kind, error))));
        var unused = timer.scheduleAtFixedRate(start, 0, millis, TimeUnit.MILLISECONDS);
    }

    /** Begins no more calls. */
    void stop() {
        timer.shutdown();
    }

    Impact finish() {
        calls.forEach(CompletableFuture::join);
        List<Failure> failed =
                errors.stream().filter(error -> !wasInFlight(error.cause())).toList();
        await(put(end));
        watches.forEach(watch -> {
            var unused = watch.completeOnTimeout(false, 3 * DEADLINE_SECONDS, TimeUnit.SECONDS);
        });
        return new Impact(
                calls.size(),
                errors.size() - failed.size(),
                failed.stream().collect(Collectors.toMap(Failure::kind, failure -> 1, Integer::sum)),
                failed.isEmpty() ? "" : failed.get(0).toString(),
                Double.NaN,
                (int) watches.stream().filter(watch -> !watch.join()).count(),
                renewedAfterStop
                                .completeOnTimeout(false, TTL_SECONDS, TimeUnit.SECONDS)
                                .join()
                        ? 0
                        : 1,
                await(client.getKVClient().get(lock)).getCount() == 0 ? 1 : 0);
    }

    private static boolean wasInFlight(Throwable error) {
        Status status = Status.fromThrowable(error);
        boolean isFromServer = String.valueOf(status.getDescription()).contains("etcdserver:");
        return (status.getCode() == Status.Code.UNAVAILABLE && !isFromServer)
                || status.getCause() instanceof ClosedChannelException;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }
}
