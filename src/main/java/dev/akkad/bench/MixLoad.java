package dev.akkad.bench;

import dev.akkad.tools.client.Connection;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The calls of a Kubernetes API server on a fixed number of objects. An operation may be several calls. */
public final class MixLoad implements Workload {
    public static final int OBJECTS = 3_000;
    public static final int OBJECT_BYTES = 2_048;

    private static final int OBJECTS_MAX = 1_000_000;
    private static final int CREATES_AT_ONCE = 50;
    private static final long TIMEOUT_SECONDS = 30;

    private final int objects;
    private final int valueLength;
    private final boolean mayEraseOthers;
    private @Nullable MixCalls calls;

    /** @param mayEraseOthers whether it may compact a store in which not only benchmarks have written */
    public MixLoad(int objects, int valueLength, boolean mayEraseOthers) {
        this.objects = checkObjects(objects);
        this.valueLength = valueLength;
        this.mayEraseOthers = mayEraseOthers;
    }

    public static int checkObjects(int objects) {
        if (objects < 1 || objects > OBJECTS_MAX) {
            throw new IllegalArgumentException("--objects: " + objects + " (expected: 1 to " + OBJECTS_MAX + ")");
        }
        return objects;
    }

    @Override
    public String name() {
        return "apiserver";
    }

    @Override
    public String unit() {
        return "operations";
    }

    /** Creates the objects, or learns the revisions of those that exist, and then the watches. */
    @Override
    public void prepare(List<Connection> connections, List<Lane> lanes) throws BenchException, InterruptedException {
        if (lanes.size() != 1) {
            throw new IllegalArgumentException("--threads: apiserver supports only one thread");
        }
        Connection first = connections.get(0);
        if (!mayEraseOthers) {
            OtherKeys.requireNone(first, TIMEOUT_SECONDS);
        }
        MixCalls mix = new MixCalls(
                objects,
                valueLength,
                mayEraseOthers ? List.of() : OtherKeys.absent(),
                lanes.get(0).random(),
                new WatchStream(first, List.of("hasleader", "true"), lanes.get(0), (event, nowNanos) -> {}));
        for (int from = 0; from < objects; from += CREATES_AT_ONCE) {
            IntStream some = IntStream.range(from, Math.min(objects, from + CREATES_AT_ONCE));
            onLoop(
                    first,
                    () -> CompletableFuture.allOf(
                            some.mapToObj(object -> mix.write(first, object)).toArray(CompletableFuture<?>[]::new)),
                    "create the objects");
        }
        onLoop(first, mix::watch, "create the watchers");
        calls = mix;
    }

    private static void onLoop(Connection connection, Supplier<CompletableFuture<Void>> step, String what)
            throws BenchException, InterruptedException {
        Futures.await(
                CompletableFuture.completedFuture(step).thenComposeAsync(Supplier::get, connection.loop()),
                TIMEOUT_SECONDS,
                what);
    }

    @Override
    public LoadClient client(int number, Connection connection, Lane lane) {
        MixCalls mix = Objects.requireNonNull(calls);
        return new LoadClient() {
            @Override
            public boolean canSend() {
                return connection.isOpen();
            }

            @Override
            public void send(long startNanos) {
                var unused = mix.any(connection, System.nanoTime()).whenComplete((answer, failure) -> {
                    long nowNanos = System.nanoTime();
                    if (failure == null) {
                        lane.succeeded(startNanos, nowNanos);
                    } else {
                        lane.failed(MixCalls.status(failure), MixCalls.text(failure));
                    }
                    lane.next(this, nowNanos);
                });
            }
        };
    }
}
