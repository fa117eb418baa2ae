package dev.akkad.sim.engine.worlds;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.common.util.concurrent.Futures;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.Program;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.WatchOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Each program loses a failed assertion, and must fail with it. {@code WorldsIT} runs them. */
@SuppressWarnings({"FutureReturnValueIgnored", "CheckReturnValue"})
final class UnjoinedTrials {
    private static final String CALM = "members=1 faults=0 client-loss-permille=0 drift-permille=0 minority=0";
    private static final ByteSequence KEY = ByteSequence.from(new byte[] {'k'});

    private final CompletableFuture<Integer> done = CompletableFuture.completedFuture(1);

    private static Object fail() {
        throw new AssertionError("the lost assertion");
    }

    private static Client client(WorldProcess me) {
        return SimulatedGrpc.connect(me, Client.builder()).build();
    }

    private static void run(World world, Program program) {
        world.process("p", me -> {
            program.run(me);
            SECONDS.sleep(2);
        });
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void async(World world) {
        run(world, me -> CompletableFuture.runAsync(UnjoinedTrials::fail));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void supplied(World world) {
        run(world, me -> CompletableFuture.supplyAsync(UnjoinedTrials::fail, me.executor()));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void applied(World world) {
        run(world, me -> done.minimalCompletionStage().thenApply(value -> fail()));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void combined(World world) {
        run(world, me -> done.thenCombineAsync(done, (first, second) -> fail(), me.executor()));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void inWhenComplete(World world) {
        run(world, me -> done.whenComplete((value, thrown) -> fail()));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void onlyLogged(World world) {
        run(world, me -> done.thenRun(UnjoinedTrials::fail).whenComplete((value, thrown) -> {}));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void rethrown(World world) {
        run(
                world,
                me -> done.thenRun(UnjoinedTrials::fail).exceptionally(thrown -> {
                    throw new IllegalStateException(thrown);
                }));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void forwarded(World world) {
        run(
                world,
                me -> done.thenRun(UnjoinedTrials::fail)
                        .handle((value, thrown) -> new CompletableFuture<>().completeExceptionally(thrown)));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void byReference(World world) {
        run(world, me -> Stream.<Runnable>of(UnjoinedTrials::fail).forEach(done::thenRun));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void futureTask(World world) {
        run(world, me -> me.start(new FutureTask<>(UnjoinedTrials::fail)));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void pooled(World world) {
        run(world, me -> Executors.newFixedThreadPool(1).submit(UnjoinedTrials::fail));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void scheduled(World world) {
        run(world, me -> Executors.newScheduledThreadPool(1).execute(UnjoinedTrials::fail));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void jetcd(World world) {
        run(world, me -> client(me).getKVClient().get(KEY).thenAccept(response -> fail()));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void listener(World world) {
        run(world, me -> {
            me.etcd().put("k", "v");
            client(me)
                    .getWatchClient()
                    .watch(KEY, WatchOption.builder().withRevision(1).build(), response -> fail());
        });
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void behindAHang(World world) {
        run(world, me -> {
            CountDownLatch checked = new CountDownLatch(1);
            done.thenRun(UnjoinedTrials::fail).thenRun(checked::countDown);
            checked.await();
        });
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void guavaTask(World world) {
        run(world, me -> Futures.submit(UnjoinedTrials::fail, me.executor()));
    }

    @EtcdWorlds(seed = 1, set = CALM)
    void guavaChain(World world) {
        run(
                world,
                me -> Futures.transform(
                        Futures.transform(Futures.immediateFuture(1), value -> fail(), me.executor()),
                        value -> 0,
                        me.executor()));
    }
}
