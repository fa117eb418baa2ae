package dev.akkad.sim.engine.worlds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.embed.AkkadCluster;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** The same jetcd programs on a real cluster and in worlds: a call must hang in both or in neither. */
@SuppressWarnings("FutureReturnValueIgnored")
final class EventLoopTrials {
    private static final ByteSequence KEY = ByteSequence.from("k", UTF_8);

    /** Where a program waits for a put. */
    private enum Place {
        WATCH_LISTENER,
        KEEP_ALIVE_OBSERVER,
        DEPENDENT_STAGE,
        ONLY_THREAD_OF_THE_CLIENTS_EXECUTOR,
        ASYNC_STAGE,
        TASK_STARTED_BY_A_LISTENER,
        LISTENER_OF_ANOTHER_CLIENT;

        boolean hangs(boolean usesVertx) {
            return switch (this) {
                case WATCH_LISTENER, KEEP_ALIVE_OBSERVER, DEPENDENT_STAGE -> usesVertx;
                case ONLY_THREAD_OF_THE_CLIENTS_EXECUTOR -> true;
                case ASYNC_STAGE, TASK_STARTED_BY_A_LISTENER, LISTENER_OF_ANOTHER_CLIENT -> false;
            };
        }
    }

    @Test
    void onARealCluster() {
        try (AkkadCluster etcd = AkkadCluster.start()) {
            check(builder -> builder.endpoints(etcd.clientEndpoints()).build());
        }
    }

    @EtcdWorlds(value = 3, set = "members=1 faults=0")
    void inAWorld(World world) {
        world.process(
                "p", me -> check(builder -> SimulatedGrpc.connect(me, builder).build()));
    }

    @EtcdWorlds(seed = 1, set = "members=1 faults=0")
    void aListenerThatWaitsForEverFails(World world) {
        world.process("p", me -> {
            try (Client client =
                    SimulatedGrpc.connect(me, Client.builder().useVertx()).build()) {
                CompletableFuture<Object> read = new CompletableFuture<>();
                inListener(
                        client,
                        () -> read.complete(client.getKVClient().get(KEY).join()));
                read.join();
            }
        });
    }

    private static void check(Function<ClientBuilder, Client> connect) {
        SoftAssertions softly = new SoftAssertions();
        for (Place place : Place.values()) {
            for (boolean usesVertx : List.of(false, true)) {
                softly.assertThat(putIn(
                                place, usesVertx, builder -> connect.apply(usesVertx ? builder.useVertx() : builder)))
                        .as("%s, Vert.x: %s", place, usesVertx)
                        .isEqualTo(place.hangs(usesVertx) ? "unanswered, 0 written" : "answered, 1 written");
            }
        }
        softly.assertAll();
        try (Client client = connect.apply(Client.builder().maxInboundMessageSize(1000))) {
            client.getKVClient().put(KEY, ByteSequence.from(new byte[1000])).join();
            assertThatThrownBy(client.getKVClient().get(KEY)::join)
                    .hasMessageContaining("RESOURCE_EXHAUSTED: gRPC message exceeds maximum size 1000: ");
        }
    }

    private static String putIn(Place place, boolean usesVertx, Function<ClientBuilder, Client> connect) {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        ClientBuilder builder = Client.builder();
        if (place == Place.ONLY_THREAD_OF_THE_CLIENTS_EXECUTOR) {
            builder.executorService(executor);
        }
        try (Client client = connect.apply(builder);
                Client other = connect.apply(Client.builder());
                Client reader = connect.apply(Client.builder())) {
            ByteSequence key = ByteSequence.from(place + "/" + usesVertx, UTF_8);
            assertThat(count(client, key) + count(reader, key)).isZero();
            CompletableFuture<String> outcome = new CompletableFuture<>();
            Runnable put = once(() -> outcome.complete(client.getKVClient()
                            .put(key, key)
                            .thenApply(done -> "answered")
                            .completeOnTimeout("unanswered", place.hangs(usesVertx) ? 1 : 60, SECONDS)
                            .join()
                    + ", " + count(reader, key) + " written"));
            switch (place) {
                case WATCH_LISTENER -> inListener(client, put);
                case KEEP_ALIVE_OBSERVER ->
                    client.getLeaseClient().keepAlive(lease(client), Observers.observer(renewed -> put.run()));
                case DEPENDENT_STAGE -> whilePending(client, other, call -> call.thenRun(put));
                case ONLY_THREAD_OF_THE_CLIENTS_EXECUTOR -> executor.execute(put);
                case ASYNC_STAGE -> whilePending(client, other, call -> call.thenRunAsync(put));
                case TASK_STARTED_BY_A_LISTENER -> inListener(client, () -> executor.execute(put));
                case LISTENER_OF_ANOTHER_CLIENT -> inListener(other, put);
            }
            return outcome.join();
        } finally {
            executor.shutdown();
        }
    }

    private static Runnable once(Runnable work) {
        AtomicBoolean hasRun = new AtomicBoolean();
        return () -> {
            if (!hasRun.getAndSet(true)) {
                work.run();
            }
        };
    }

    private static long count(Client client, ByteSequence key) {
        return client.getKVClient().get(key).join().getCount();
    }

    private static long lease(Client client) {
        return client.getLeaseClient().grant(600).join().getID();
    }

    private static void inListener(Client client, Runnable work) {
        long revision = client.getKVClient().put(KEY, KEY).join().getHeader().getRevision();
        client.getWatchClient()
                .watch(KEY, WatchOption.builder().withRevision(revision).build(), event -> work.run());
    }

    /** A stage of a completed call would run on the caller's thread, so this call waits for a lock. */
    private static void whilePending(Client client, Client other, Consumer<CompletableFuture<?>> addStage) {
        ByteSequence name = ByteSequence.from(UUID.randomUUID().toString(), UTF_8);
        ByteSequence held =
                other.getLockClient().lock(name, lease(other)).join().getKey();
        addStage.accept(client.getLockClient().lock(name, lease(client)));
        other.getLockClient().unlock(held).join();
    }
}
