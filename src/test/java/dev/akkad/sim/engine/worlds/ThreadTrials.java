package dev.akkad.sim.engine.worlds;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import dev.failsafe.Failsafe;
import dev.failsafe.Fallback;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;

/** Programs that use the JDK as programs do. {@code WorldsIT} runs them, and knows which must fail. */
@SuppressWarnings({"ThreadPriorityCheck", "WaitNotInLoop", "FutureReturnValueIgnored"})
final class ThreadTrials {
    private static final String CALM = "members=1 faults=0 client-loss-permille=0 drift-permille=0 minority=0";
    private static final Object SHARED = new Object();
    private static int instances;

    private static boolean isSetUp;

    /** A library with a thread of its own. */
    private static final class Library {
        private static final BlockingQueue<Runnable> WORK = new LinkedBlockingQueue<>();

        static {
            new Thread(Library::work).start();
        }

        private static void work() {
            try {
                while (true) {
                    WORK.take().run();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final List<String> order = new ArrayList<>();
    private int count;

    @BeforeAll
    static void beforeAll() {
        isSetUp = true;
    }

    @BeforeEach
    void before() {
        instances++;
        order.add("before");
    }

    @AfterEach
    void after() {
        assertThat(order).startsWith("before");
    }

    @Nested
    final class Inner {
        @EtcdWorlds(value = 2, set = CALM)
        void eachWorldHasFreshClassesAndItsOwnSetUp(World world) {
            assertThat(instances).isOne();
            assertThat(isSetUp).isTrue();
            assertThat(order).containsExactly("before");
        }
    }

    private synchronized void countSlowly(boolean fails) throws InterruptedException {
        int seen = count;
        MILLISECONDS.sleep(10);
        count = seen + 1;
        if (fails) {
            throw new InterruptedException();
        }
    }

    @EtcdWorlds(value = 3, set = CALM)
    void monitorsExcludeAndThreadsAreWhatTheySeem(World world) {
        world.process("p", me -> {
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                boolean fails = i % 2 == 0;
                threads.add(new Thread("t" + i) {
                    @Override
                    public void run() {
                        assertThat(Thread.currentThread()).isSameAs(this);
                        try {
                            countSlowly(fails);
                        } catch (InterruptedException e) {
                            order.add("failed");
                        }
                        order.add(getName());
                    }
                });
            }
            threads.forEach(Thread::start);
            assertThat(threads.get(0).isAlive()).isTrue();
            for (Thread thread : threads) {
                thread.join();
            }
            assertThat(count).isEqualTo(6);
            synchronized (SHARED) {
                me.start(() -> {
                    synchronized (SHARED) {
                        count = 0;
                        SHARED.notifyAll();
                    }
                });
                SHARED.wait();
                assertThat(count).isZero();
                assertThat(Thread.holdsLock(SHARED)).isTrue();
            }
            me.etcd().put("order", order.toString());
        });
    }

    @EtcdWorlds(value = 5, set = CALM)
    void aKilledProcessFreesItsMonitors(World world) {
        for (String name : List.of("a", "b")) {
            world.mayKill(name).process(name, me -> {
                for (int i = 0; i < 30; i++) {
                    countSlowly(false);
                }
            });
        }
    }

    private static void takes(long seconds, Callable<?> wait) throws Exception {
        LongSupplier clock = System::nanoTime;
        long begin = clock.getAsLong();
        wait.call();
        assertThat(Duration.ofNanos(clock.getAsLong() - begin).toMillis()).isEqualTo(seconds * 1000);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @EtcdWorlds(value = 1, set = CALM)
    void waitsTakeVirtualTime(World world) {
        world.process("p", me -> {
            takes(5, () -> assertThat(new CountDownLatch(1).await(5, SECONDS)).isFalse());
            takes(5, () -> assertThat(new Semaphore(0).tryAcquire(5, SECONDS)).isFalse());
            takes(5, () -> new ArrayBlockingQueue<String>(1).poll(5, SECONDS));
            takes(
                    0,
                    () -> assertThat(new ArrayBlockingQueue<String>(1).offer("x", 5, SECONDS))
                            .isTrue());
            takes(
                    5,
                    () -> new CompletableFuture<>()
                            .completeOnTimeout("late", 5, SECONDS)
                            .get());
            takes(
                    5,
                    () -> new CompletableFuture<>()
                            .orTimeout(5, SECONDS)
                            .exceptionally(e -> e)
                            .get(9, SECONDS));
            takes(
                    5,
                    () -> CompletableFuture.supplyAsync(() -> 1, CompletableFuture.delayedExecutor(5, SECONDS))
                            .thenApplyAsync(one -> one)
                            .get());
            takes(5, () -> {
                try {
                    return new CompletableFuture<>().get(5, SECONDS);
                } catch (TimeoutException e) {
                    return e;
                }
            });
            ReentrantLock lock = new ReentrantLock();
            Condition never = lock.newCondition();
            assertThat(lock.tryLock(1, SECONDS)).isTrue();
            takes(5, () -> assertThat(never.await(5, SECONDS)).isFalse());
            takes(5, () -> me.executor().submit(() -> lock.tryLock(5, SECONDS)).get());
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void poolsKeepTheirSizeAndTheirSchedule(World world) {
        world.process("p", me -> {
            ExecutorService two = new ThreadPoolExecutor(2, 2, 1, SECONDS, new LinkedBlockingQueue<>());
            for (int i = 0; i < 6; i++) {
                two.execute(() -> me.sleep(Duration.ofSeconds(1)));
            }
            two.shutdown();
            takes(3, () -> assertThat(two.awaitTermination(9, SECONDS)).isTrue());

            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            timer.scheduleAtFixedRate(() -> count++, 500, 1000, MILLISECONDS);
            me.sleep(Duration.ofSeconds(4));
            timer.submit(() -> new CountDownLatch(1).await(60, SECONDS));
            timer.shutdownNow();
            takes(0, () -> assertThat(timer.awaitTermination(9, SECONDS)).isTrue());
            assertThat(count).isEqualTo(4);
        });
    }

    @EtcdWorlds(value = 3, set = CALM)
    void aPoolKeepsItsThreadAndItsOrder(World world) {
        world.process("p", me -> {
            ScheduledExecutorService one = Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "mine"));
            ReentrantLock lock = new ReentrantLock();
            one.submit(lock::lock).get();
            one.submit(lock::unlock).get();
            List<String> ran = new ArrayList<>();
            Stream.of("a", "b", "c", "d").forEach(task -> one.schedule(() -> ran.add(task), 10, MILLISECONDS));
            one.schedule(() -> ran.add(Thread.currentThread().getName()), 10, MILLISECONDS)
                    .get();
            assertThat(ran).containsExactly("a", "b", "c", "d", "mine");
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void aLibrarysThreadOutlivesTheProcessThatMetItFirst(World world) {
        for (int seconds : List.of(1, 2)) {
            world.process("p" + seconds, me -> {
                me.sleep(Duration.ofSeconds(seconds));
                CountDownLatch done = new CountDownLatch(1);
                Library.WORK.add(done::countDown);
                done.await();
            });
        }
    }

    @EtcdWorlds(value = 1, set = CALM)
    void wrappersOverridesAndFailsafeWork(World world) {
        world.process("p", me -> {
            List<String> list = Collections.synchronizedList(new ArrayList<>());
            Thread adder = new Thread(() -> list.add("x")) {
                @Override
                public synchronized void start() {
                    count++;
                    super.start();
                }
            };
            synchronized (list) {
                adder.start();
                me.sleep(Duration.ofSeconds(1));
                assertThat(list.size()).isZero();
            }
            adder.join();
            assertThat(List.of(count, list.size())).containsOnly(1);

            takes(
                    5,
                    () -> Failsafe.with(
                                    Fallback.of(0),
                                    dev.failsafe.Timeout.<Integer>builder(Duration.ofSeconds(5))
                                            .withInterrupt()
                                            .build())
                            .getAsync(() -> new LinkedBlockingQueue<Integer>().take())
                            .get());
        });
    }

    /** All of it goes into the digest, which must be the same in the second run. */
    @EtcdWorlds(value = 1, set = CALM)
    @SuppressWarnings("deprecation") // Programs still call getId.
    void clocksAndChanceReplay(World world) {
        world.process("p", me -> {
            assertThat(Instant.now()).isEqualTo(me.clock().instant());
            assertThat(LocalDate.now(ZoneOffset.UTC))
                    .isEqualTo(LocalDate.ofInstant(me.clock().instant(), ZoneOffset.UTC));
            me.etcd()
                    .put(
                            "drawn",
                            List.of(
                                            UUID.randomUUID(),
                                            Math.random(),
                                            new Random().nextLong(),
                                            new SplittableRandom().nextLong(),
                                            new SecureRandom().nextLong(),
                                            ThreadLocalRandom.current().nextInt(5, 1 << 30),
                                            System.currentTimeMillis(),
                                            ThreadLocal.withInitial(Random::new)
                                                    .get()
                                                    .nextLong(),
                                            ThreadLocalRandom.current().nextGaussian(),
                                            Stream.generate(java.time.LocalDateTime::now)
                                                    .findFirst()
                                                    .orElseThrow()
                                                    .toString(),
                                            Thread.currentThread().getId())
                                    .toString());
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void aTimerIsRefusedEvenIfCaught(World world) {
        world.process("p", me -> {
            try {
                new Timer().cancel();
            } catch (Error e) {
                order.add("caught");
            }
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void anAssertionInAFutureThatNobodyAsksIsFound(World world) {
        world.process("p", me -> {
            me.executor().submit(() -> assertThat(count).as("submitted").isOne());
            me.sleep(Duration.ofSeconds(1));
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void anAssertionInARepeatedTaskIsFound(World world) {
        world.process("p", me -> {
            me.executor()
                    .scheduleAtFixedRate(
                            () -> assertThat(count++).as("repeated").isZero(), 1, 1, SECONDS);
            me.sleep(Duration.ofSeconds(3));
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void anAssertionInTheCommonPoolIsFound(World world) {
        world.process("p", me -> {
            ForkJoinPool.commonPool()
                    .submit(() -> assertThat(count).as("common").isOne());
            me.sleep(Duration.ofSeconds(1));
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void threadsThatWakeEachOtherForEverAreFound(World world) {
        world.process("p", me -> {
            while (count == 0) {
                me.executor().submit(() -> {}).get();
            }
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void aWaitOnTheRealClockIsFound(World world) throws ReflectiveOperationException {
        // A call through a method handle is not rewritten.
        MethodHandle await =
                MethodHandles.lookup().unreflect(CyclicBarrier.class.getMethod("await", long.class, TimeUnit.class));
        world.process("p", me -> {
            try {
                await.invoke(new CyclicBarrier(2), 600L, SECONDS);
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void aProcessThatWaitsForEverIsShown(World world) {
        world.process("p", me -> me.etcd().watch("nothing", 0).next());
    }

    @EtcdWorlds(value = 1, set = CALM)
    void aProgramThatDoesNotReplayIsFound(World world) {
        world.process("p", me -> me.etcd().put("run", System.setProperty("trial", "second") == null ? "1" : "2"));
    }

    @EtcdWorlds(value = 1, set = CALM)
    void whatNeverHappensIsNotCovered(World world) {
        world.sometimes("pigs fly");
    }

    @EtcdWorlds(seed = 7, set = CALM)
    void aClaimIsCheckedAfterEachStep(World world) {
        world.always("the count is even", () -> count % 2 == 0);
        world.process("p", me -> {
            count++;
            me.etcd().put("half", "way");
            count++;
        });
    }
}
