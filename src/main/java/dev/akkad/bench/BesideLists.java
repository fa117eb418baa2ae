package dev.akkad.bench;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.client.QueuedExchange;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Runs a load while extra clients repeatedly list the whole key space, each on its own connection, all on one event
 * loop of their own. The lists are not timed, but their errors are counted.
 */
public final class BesideLists implements Workload {
    private static final long TIMEOUT_SECONDS = 10;

    private final Workload load;
    private final Target endpoint;
    private final byte[] list;
    private final int readers;
    private final AtomicLong listed = new AtomicLong();

    /** @param space must be filled before the load begins */
    public BesideLists(Workload load, Target endpoint, KeySpace space) {
        this(load, endpoint, space, 1);
    }

    public BesideLists(Workload load, Target endpoint, KeySpace space, int readers) {
        this.readers = readers;
        this.load = load;
        this.endpoint = endpoint;
        this.list = RangeRequest.newBuilder()
                .setKey(Template.key(space.keyLength(), 0))
                .setRangeEnd(UnaryLoad.pastAllKeys(space))
                .build()
                .toByteArray();
    }

    @Override
    public String name() {
        return load.name() + " beside lists";
    }

    @Override
    public String unit() {
        return load.unit();
    }

    @Override
    public void prepare(List<Connection> connections, List<Lane> lanes) throws BenchException, InterruptedException {
        load.prepare(connections, lanes);
        Loops loops = new Loops(1);
        // The first connection belongs to the first lane.
        BiConsumer<GrpcCode, String> failed = (status, text) ->
                connections.get(0).loop().execute(() -> lanes.get(0).failed(status, text));
        List<Lister> listers = new ArrayList<>();
        try {
            for (int i = 0; i < readers; i++) {
                listers.add(new Lister(
                        Futures.await(endpoint.connect(loops, loops.next()), TIMEOUT_SECONDS, "connect to " + endpoint),
                        failed));
            }
        } catch (BenchException | InterruptedException e) {
            loops.close();
            throw e;
        }
        loops.next().execute(() -> listers.forEach(Lister::next));
        CompletableFuture<?> idle =
                CompletableFuture.allOf(lanes.stream().map(Lane::idle).toArray(CompletableFuture<?>[]::new));
        var unused = idle.whenComplete((nothing, failure) -> loops.next().execute(() -> listers.forEach(Lister::stop)));
        var unusedClose = CompletableFuture.allOf(
                        listers.stream().map(lister -> lister.stopped).toArray(CompletableFuture<?>[]::new))
                .whenCompleteAsync((nothing, failure) -> loops.close());
    }

    /** The lists that have been read to their end. */
    public long listed() {
        return listed.get();
    }

    @Override
    public LoadClient client(int number, Connection connection, Lane lane) {
        return load.client(number, connection, lane);
    }

    private final class Lister extends QueuedExchange {
        private final BiConsumer<GrpcCode, String> failed;
        private final CompletableFuture<Void> stopped = new CompletableFuture<>();
        private boolean stopping;

        private Lister(Connection connection, BiConsumer<GrpcCode, String> failed) {
            super(connection, KvCalls.RANGE.path(), true, List.of());
            this.failed = failed;
        }

        private void next() {
            if (stopping || !connection().isOpen()) {
                stopped.complete(null);
            } else {
                open(list);
            }
        }

        private void stop() {
            stopping = true;
            connection().close(); // abandons the list in flight
        }

        /** Gathering megabytes would make the collector stop the load that is timed. */
        @Override
        protected boolean readsMessages() {
            return false;
        }

        @Override
        protected void message(ByteBuf buffer, int length) {}

        @Override
        protected void ended(GrpcCode status, String text) {
            if (status == GrpcCode.OK) {
                listed.incrementAndGet();
            } else if (!stopping) {
                failed.accept(status, "list: " + text);
            }
            next();
        }
    }
}
