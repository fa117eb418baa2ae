package dev.akkad.sim.engine.worlds;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.SettableFuture;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import io.grpc.LoadBalancerProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/** Correct programs that depend on a world's time or processes. {@code WorldsIT} runs them. */
@SuppressWarnings({"FutureReturnValueIgnored", "CheckReturnValue"})
final class JdkTrials {
    private static final String CALM = "members=1 faults=0 client-loss-permille=0 drift-permille=0 minority=0";
    private static final Duration SECOND = Duration.ofSeconds(1);

    @EtcdWorlds(value = 2, set = CALM)
    void aPoolGrowsRejectsDrainsAndShrinks(World world) {
        world.process("p", me -> {
            ThreadPoolExecutor pool = new ThreadPoolExecutor(1, 2, 10, SECONDS, new ArrayBlockingQueue<>(1));
            for (int i = 0; i < 3; i++) {
                pool.execute(() -> me.sleep(SECOND));
            }
            assertThatThrownBy(() -> pool.submit(() -> 0)).isInstanceOf(RejectedExecutionException.class);
            while (pool.getActiveCount() > 0 || !pool.getQueue().isEmpty()) {
                me.sleep(Duration.ofMillis(100));
            }
            assertThat(pool.getCompletedTaskCount()).isEqualTo(3);
            assertThat(pool.getPoolSize()).isEqualTo(2);
            SECONDS.sleep(11);
            assertThat(pool.getPoolSize()).isOne();
            pool.allowCoreThreadTimeOut(true);
            SECONDS.sleep(11);
            assertThat(pool.getPoolSize()).isZero();
            pool.setCorePoolSize(2);
            assertThat(pool.prestartAllCoreThreads()).isEqualTo(2);
        });
    }

    @EtcdWorlds(value = 10, set = CALM)
    void aSharedPoolOutlivesItsProcesses(World world) {
        int processes = 0;
        for (ExecutorService pool : List.of(
                Executors.newFixedThreadPool(1),
                Executors.newCachedThreadPool(),
                Executors.newScheduledThreadPool(0))) {
            for (int i = 0; i < 2; i++) {
                String name = "p" + ++processes;
                world.mayKill(name).mayPause(name).process(name, me -> {
                    Callable<Object> read = () -> me.etcd().get("k");
                    for (Future<Object> result : pool.invokeAll(List.of(read, read, read), 1, HOURS)) {
                        assertThat(result.get()).isNull();
                    }
                    pool.submit(() -> new SynchronousQueue<>().take());
                });
            }
            world.atEnd(me -> {
                pool.shutdown();
                assertThat(pool.awaitTermination(1, SECONDS)).isTrue();
            });
        }
    }

    @EtcdWorlds(value = 1, set = CALM)
    void workersAreInterruptedInAnOrderThatReplays(World world) {
        world.process("p", me -> {
            ExecutorService pool = Executors.newFixedThreadPool(8);
            List<String> order = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                pool.execute(() -> {
                    LockSupport.park();
                    order.add(Thread.currentThread().getName());
                });
            }
            SECONDS.sleep(1);
            pool.shutdownNow();
            pool.awaitTermination(1, SECONDS);
            assertThat(order).hasSize(8).contains("pool-1-thread-8");
            me.etcd().put("order", order.toString());
        });
    }

    @EtcdWorlds(value = 8, set = CALM)
    void aForkJoinPoolKnowsItsTasks(World world) {
        world.sometimes("the second task is first");
        world.process("p", me -> {
            List<String> order = new ArrayList<>();
            Stream.of("a", "b").forEach(task -> CompletableFuture.runAsync(() -> order.add(task)));
            assertThat(ForkJoinPool.commonPool().awaitQuiescence(1, SECONDS)).isTrue();
            assertThat(order).hasSize(2);
            if (order.get(0).equals("b")) {
                world.sometimes("the second task is first");
            }
            ForkJoinPool pool = new ForkJoinPool(3);
            assertThat(pool.invokeAll(List.of(pool::getParallelism)).get(0).get())
                    .isEqualTo(3);
            Future<?> slow = pool.submit(() -> me.sleep(SECOND));
            pool.shutdown();
            assertThat(pool.awaitTermination(9, SECONDS)).isTrue();
            assertThat(slow).isDone();
        });
    }

    @EtcdWorlds(value = 3, set = CALM)
    void aMapsFunctionMayWaitAndDie(World world) {
        Map<String, String> cache = new ConcurrentHashMap<>();
        AtomicInteger loads = new AtomicInteger();
        Function<WorldProcess, String> load = me -> cache.computeIfAbsent("k", key -> {
            me.sleep(Duration.ofSeconds(5));
            return "load " + loads.incrementAndGet();
        });
        world.process("victim", me -> {
            me.start(new FutureTask<>(() -> load.apply(me)));
            SECONDS.sleep(2);
        });
        for (String name : List.of("a", "b")) {
            world.process(name, me -> {
                SECONDS.sleep(1);
                assertThat(load.apply(me)).isEqualTo("load 1");
            });
        }
        world.process("writer", me -> {
            SECONDS.sleep(3);
            assertThat(cache.get("k")).isNull();
            assertThat(cache.putIfAbsent("k", "late")).isEqualTo("load 1");
        });
    }

    @EtcdWorlds(value = 5, set = CALM)
    void hooksRunWhenTheProgramReturns(World world) {
        List<String> ran = new ArrayList<>();
        Runtime runtime = Runtime.getRuntime();
        runtime.addShutdownHook(new Thread(() -> System.out.println("FAILED hook: it has left its world")));
        world.mayKill("p").process("p", me -> {
            AtomicBoolean hasReturned = new AtomicBoolean();
            Thread main = Thread.currentThread();
            Thread removed = new Thread(() -> ran.add("removed"));
            runtime.addShutdownHook(removed);
            runtime.addShutdownHook(new Thread(new FutureTask<>(() -> {
                main.join();
                me.etcd().put("k", "v");
                return ran.add(hasReturned.get() ? "returned" : "killed");
            })));
            assertThat(runtime.removeShutdownHook(removed)).isTrue();
            for (int i = 0; i < 20; i++) {
                me.sleep(Duration.ofMillis(1));
            }
            hasReturned.set(true);
        });
        world.atEnd(me -> assertThat(ran).containsExactly("returned"));
    }

    @EtcdWorlds(value = 1, set = CALM)
    void aThreadTellsHowItWaits(World world) {
        world.process("p", me -> {
            Object monitor = new Object();
            synchronized (monitor) {
                List<Thread> threads =
                        List.of(me.start(LockSupport::park), me.start(() -> me.sleep(SECOND)), me.start(() -> {
                            synchronized (monitor) {
                                monitor.notifyAll();
                            }
                        }));
                me.sleep(Duration.ofMillis(1));
                assertThat(threads.stream().map(Thread::getState))
                        .containsExactly(Thread.State.WAITING, Thread.State.TIMED_WAITING, Thread.State.BLOCKED);
            }
        });
    }

    @EtcdWorlds(value = 5, set = CALM)
    void anAssertionThatIsJoinedOrHandledIsNoFailure(World world) {
        world.mayKill("p").process("p", me -> {
            Runnable fails = () -> assertThat(SECOND).isZero();
            assertThatThrownBy(CompletableFuture.runAsync(fails).thenRun(() -> {})::join)
                    .hasCauseInstanceOf(AssertionError.class);
            assertThatThrownBy(me.executor().submit(fails)::get).hasCauseInstanceOf(AssertionError.class);
            assertThatThrownBy(() -> me.executor().schedule(fails, 1, SECONDS).get(2, SECONDS))
                    .hasCauseInstanceOf(AssertionError.class);
            assertThatThrownBy(ForkJoinPool.commonPool().submit(fails)::join).isInstanceOf(AssertionError.class);
            CompletableFuture.runAsync(fails).exceptionally(thrown -> null);
            CompletableFuture.runAsync(fails).handleAsync((value, thrown) -> 0, me.executor());
            CompletableFuture.runAsync(() -> Integer.parseInt("no assertion"));
            assertThat(CompletableFuture.runAsync(fails, Runnable::run)).isCompletedExceptionally();
            for (int i = 0; i < 10; i++) {
                assertThatThrownBy(CompletableFuture.runAsync(fails)::get).hasCauseInstanceOf(AssertionError.class);
            }
            SECONDS.sleep(1);
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void guavaJoinsAndHandlesAssertionsToo(World world) {
        world.process("p", me -> {
            Runnable fails = () -> assertThat(SECOND).isZero();
            SettableFuture<Void> forwarded = SettableFuture.create();
            forwarded.setFuture(Futures.submit(fails, me.executor()));
            assertThatThrownBy(() -> forwarded.get(1, SECONDS)).hasCauseInstanceOf(AssertionError.class);
            Futures.catching(Futures.submit(fails, me.executor()), Error.class, thrown -> null, me.executor());
            FutureCallback<Object> handler = new FutureCallback<>() {
                @Override
                public void onSuccess(Object value) {}

                @Override
                public void onFailure(Throwable thrown) {}
            };
            Futures.addCallback(Futures.submit(fails, me.executor()), handler, me.executor());
            SECONDS.sleep(1);
        });
    }

    @EtcdWorlds(value = 2, set = CALM)
    void aForkJoinPoolCounts(World world) {
        world.process("p", me -> {
            ForkJoinPool pool = new ForkJoinPool(2);
            pool.execute(() -> me.sleep(Duration.ofSeconds(2)));
            assertThat(pool.getQueuedSubmissionCount()).isOne();
            SECONDS.sleep(1);
            assertThat(pool.getQueuedSubmissionCount()).isZero();
            assertThat(pool.getActiveThreadCount()).isOne();
            assertThat(pool.getRunningThreadCount()).isZero();
            assertThat(pool.submit(pool::getRunningThreadCount).get()).isOne();
            SECONDS.sleep(2);
            assertThat(pool.getStealCount()).isEqualTo(2);
            assertThat(pool.toString()).contains("[Running, parallelism = 2, size = 2, active = 0");
        });
    }

    @EtcdWorlds(value = 2, set = CALM)
    void eachProcessGetsThePoolsKindOfQueue(World world) {
        AtomicInteger offers = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(1, 1, 0, SECONDS, new LinkedBlockingDeque<>(2) {
            @Override
            public boolean offer(Runnable task) {
                offers.incrementAndGet();
                return offerFirst(task);
            }
        });
        for (String name : List.of("a", "b")) {
            world.process(name, me -> {
                List<Integer> order = new ArrayList<>();
                Stream.of(1, 2, 3).forEach(task -> pool.execute(() -> order.add(task)));
                assertThatThrownBy(() -> pool.submit(() -> 0)).isInstanceOf(RejectedExecutionException.class);
                SECONDS.sleep(1);
                assertThat(order).containsExactly(1, 3, 2);
            });
        }
        world.atEnd(me -> assertThat(offers).hasValue(6));
    }

    /** The usual way to make a pool grow before it queues. */
    @EtcdWorlds(value = 2, set = CALM)
    void aQueueThatDeclinesTasksMakesASharedPoolGrow(World world) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(0, 3, 1, SECONDS, new LinkedBlockingQueue<>() {
            @Override
            public boolean offer(Runnable task) {
                return false;
            }
        });
        for (String name : List.of("a", "b")) {
            world.process(name, me -> {
                Stream.of(1, 2, 3).forEach(task -> pool.execute(() -> me.sleep(SECOND)));
                assertThat(pool.getPoolSize()).isEqualTo(3);
                SECONDS.sleep(3);
                assertThat(pool.getPoolSize()).isZero();
            });
        }
    }

    /** Mockito defines the mock of a package-private type in that type's loader only if its own is an ancestor. */
    @EtcdWorlds(value = 1, set = CALM)
    void theWorldsLoaderIsBelowTheTestsAndHasItsOwnServices(World world) {
        ClassLoader own = getClass().getClassLoader();
        ClassLoader ofLibraries = LoadBalancerProvider.class.getClassLoader();
        assertThat(own.getParent()).isSameAs(ofLibraries);
        assertThat(ofLibraries.getParent()).isSameAs(World.class.getClassLoader());
        assertThat(ServiceLoader.load(LoadBalancerProvider.class))
                .isNotEmpty()
                .allMatch(provider -> ofLibraries.equals(provider.getClass().getClassLoader()));
    }

    @EtcdWorlds(value = 1, set = CALM)
    void aMockOfAFutureMayTakeNull(World world) {
        CompletableFuture<Void> mock = new CompletableFuture<>() {
            @Override
            public CompletableFuture<Void> thenRun(Runnable any) {
                return this;
            }
        };
        assertThat(mock.thenRun(null)).isSameAs(mock);
        assertThatThrownBy(() -> new CompletableFuture<>().thenRun(null)).isInstanceOf(NullPointerException.class);
    }
}
