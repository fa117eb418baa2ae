package dev.akkad.sim.engine.worlds;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.util.concurrent.MoreExecutors;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TransferQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs seeded programs on the real JDK and in worlds, and prints what they see; {@code WorldsIT} compares that. No
 * result depends on real time: a short limit is for what never happens, a limit of an hour for what is sure to.
 */
@SuppressWarnings("FutureReturnValueIgnored")
final class DifferentialTrials {
    private static final String CALM = "members=1 faults=0 client-loss-permille=0 drift-permille=0 minority=0";
    private static final int SEEDS = 40;
    private static final int STEPS = 25;
    private static final Callable<Object> NEVER = () -> new SynchronousQueue<>().take();
    private static final Callable<Object> FAILS = () -> Integer.parseInt("x");

    private enum Kind {
        POOL,
        SCHEDULE,
        BATCH,
        WAIT,
        MAP
    }

    private static void print(String side, Kind kind) throws Exception {
        for (int seed = 1; seed <= SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<String> seen = switch (kind) {
                case POOL -> new PoolProgram(random).run();
                case SCHEDULE -> schedule(random);
                case BATCH -> batch(random);
                case WAIT -> timedWaits(random);
                case MAP -> map(random);
            };
            System.out.println(side + " " + kind + " " + seed + " " + seen);
        }
    }

    @Test
    void onTheRealJdk() throws Exception {
        for (Kind kind : Kind.values()) {
            print("REAL", kind);
        }
    }

    @EtcdWorlds(value = 3, set = CALM)
    void pools(World world) {
        world.process("p", me -> print("WORLD", Kind.POOL));
    }

    @EtcdWorlds(value = 3, set = CALM)
    void schedules(World world) {
        world.process("p", me -> print("WORLD", Kind.SCHEDULE));
    }

    @EtcdWorlds(value = 3, set = CALM)
    void batches(World world) {
        world.process("p", me -> print("WORLD", Kind.BATCH));
    }

    @EtcdWorlds(value = 3, set = CALM)
    void waits(World world) {
        world.process("p", me -> print("WORLD", Kind.WAIT));
    }

    @EtcdWorlds(value = 3, set = CALM)
    void maps(World world) {
        world.process("p", me -> print("WORLD", Kind.MAP));
    }

    private static String outcome(Callable<?> call) {
        try {
            return String.valueOf(call.call());
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> steps(SplittableRandom random, List<Callable<?>> calls, Supplier<?> after) {
        List<String> log = new ArrayList<>();
        for (int i = 0; i < STEPS; i++) {
            int call = random.nextInt(calls.size());
            log.add(call + ": " + outcome(calls.get(call)) + " " + after.get());
        }
        return log;
    }

    private static List<String> schedule(SplittableRandom random) throws InterruptedException {
        AtomicInteger decorated = new AtomicInteger();
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(random.nextInt(3)) {
            @Override
            protected <T> RunnableScheduledFuture<T> decorateTask(Runnable work, RunnableScheduledFuture<T> task) {
                decorated.incrementAndGet();
                return task;
            }
        };
        pool.setRemoveOnCancelPolicy(random.nextBoolean());
        pool.setExecuteExistingDelayedTasksAfterShutdownPolicy(random.nextBoolean());
        pool.setContinueExistingPeriodicTasksAfterShutdownPolicy(random.nextBoolean());
        List<Future<?>> far = new ArrayList<>();
        List<Callable<?>> calls = List.of(
                () -> far.add(pool.schedule(() -> 1, pick(random, List.of(1L, Long.MAX_VALUE)), HOURS)),
                () -> far.add(pool.scheduleAtFixedRate(() -> {}, 1, random.nextInt(3), HOURS)),
                () -> far.add(pool.scheduleWithFixedDelay(() -> {}, 1, 1, HOURS)),
                () -> pick(random, far).cancel(random.nextBoolean()),
                () -> pick(random, far).get(1, MILLISECONDS),
                () -> pool.schedule(() -> "soon", random.nextInt(-1, 2), MILLISECONDS)
                        .get(),
                () -> pool.scheduleAtFixedRate(List.of(1, 2).iterator()::next, 0, 1, MILLISECONDS)
                        .get(),
                Executors.callable(pool::purge),
                () -> far.size() > 3 ? Executors.callable(pool::shutdown).call() : pool.getCorePoolSize());
        List<String> log = steps(random, calls, () -> pool.getQueue().size());
        log.add(pool.shutdownNow().size() + " " + pool.awaitTermination(1, HOURS) + " " + decorated);
        log.add(pool.getCompletedTaskCount() + " "
                + far.stream().map(Future::isCancelled).toList());
        return log;
    }

    private static List<String> batch(SplittableRandom random) throws InterruptedException {
        List<Supplier<ExecutorService>> kinds = List.of(
                Executors::newSingleThreadExecutor,
                Executors::newCachedThreadPool,
                Executors::newSingleThreadScheduledExecutor,
                () -> Executors.newFixedThreadPool(2),
                () -> MoreExecutors.listeningDecorator(Executors.newFixedThreadPool(2)));
        ExecutorService pool = pick(random, kinds).get();
        CompletionService<Object> service = new ExecutorCompletionService<>(pool);
        Supplier<List<Callable<Object>>> ending =
                () -> Stream.generate(() -> pick(random, List.of(FAILS, () -> "done")))
                        .limit(random.nextInt(4))
                        .toList();
        List<Callable<?>> calls = List.of(
                () -> outcomes(pool.invokeAll(ending.get())),
                () -> outcomes(pool.invokeAll(ending.get(), 1, HOURS)),
                () -> outcomes(pool.invokeAll(List.of(NEVER, NEVER, NEVER), random.nextInt(-1, 2), MILLISECONDS)),
                () -> pool.invokeAny(ending.get()),
                () -> pool.invokeAny(ending.get(), Long.MAX_VALUE, HOURS),
                () -> pool.invokeAny(List.of(FAILS, NEVER), 1, MILLISECONDS),
                () -> service.poll(1, MILLISECONDS),
                () -> outcomes(List.of(service.submit(FAILS), service.poll(1, HOURS))),
                () -> CompletableFuture.supplyAsync(() -> 0, pool)
                        .thenApplyAsync(zero -> 1 / zero)
                        .handle((value, thrown) -> thrown.getClass())
                        .get(1, HOURS),
                () -> pool.awaitTermination(1, MILLISECONDS),
                () -> List.of(pool instanceof ScheduledExecutorService, pool instanceof ThreadPoolExecutor));
        List<String> log = steps(random, calls, Thread::interrupted);
        pool.shutdown();
        log.add(pool.awaitTermination(1, HOURS) + " " + outcome(() -> pool.submit(FAILS)));
        return log;
    }

    private static List<String> outcomes(List<Future<Object>> futures) {
        return futures.stream().map(future -> outcome(future::get)).toList();
    }

    private static List<String> timedWaits(SplittableRandom random) {
        BlockingDeque<Integer> deque = new LinkedBlockingDeque<>(2);
        TransferQueue<Integer> transfers = new LinkedTransferQueue<>();
        Semaphore permits = new Semaphore(2, random.nextBoolean());
        StampedLock lock = new StampedLock();
        CyclicBarrier barrier = new CyclicBarrier(random.nextInt(1, 3));
        Phaser phaser = new Phaser(2);
        long limit = random.nextInt(-1, 3);
        List<Callable<?>> calls = List.of(
                () -> deque.offerFirst(random.nextInt(9), limit, MILLISECONDS),
                () -> deque.offerLast(random.nextInt(9), limit, MILLISECONDS),
                () -> deque.pollLast(limit, MILLISECONDS),
                () -> deque.poll(limit, MILLISECONDS),
                () -> transfers.tryTransfer(1, limit, MILLISECONDS) + " " + transfers,
                () -> permits.tryAcquire(random.nextInt(-1, 3), limit, MILLISECONDS),
                () -> lock.tryReadLock(limit, MILLISECONDS) != 0,
                () -> lock.tryWriteLock(limit, MILLISECONDS) != 0,
                () -> lock.tryUnlockRead() || lock.tryUnlockWrite(),
                () -> barrier.await(limit, MILLISECONDS),
                () -> phaser.awaitAdvanceInterruptibly(phaser.arrive(), limit, MILLISECONDS),
                () -> new Exchanger<>().exchange(1, limit, MILLISECONDS),
                () -> {
                    Thread.currentThread().interrupt();
                    return new CountDownLatch(1).await(limit, MILLISECONDS);
                });
        return steps(random, calls, Thread::interrupted);
    }

    private static List<String> map(SplittableRandom random) {
        Map<Integer, Integer> map = new ConcurrentHashMap<>();
        Supplier<Integer> any = () -> pick(random, Arrays.asList(null, 0, 1, 2, 3));
        List<Callable<?>> calls = List.of(
                () -> map.computeIfAbsent(any.get(), key -> any.get()),
                () -> map.computeIfAbsent(9, key -> map.computeIfAbsent(9, again -> 1)),
                () -> map.computeIfPresent(any.get(), (key, old) -> old / any.get()),
                () -> map.compute(any.get(), (key, old) -> any.get()),
                () -> map.merge(any.get(), any.get(), (old, given) -> any.get()),
                () -> map.putIfAbsent(any.get(), any.get()),
                () -> map.remove(any.get()));
        return steps(random, calls, () -> new TreeMap<>(map));
    }
}
