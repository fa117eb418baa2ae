package dev.akkad.sim.engine.worlds;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Correct programs in which a process dies at an object that it shares with others. {@code WorldsIT} runs them. */
@SuppressWarnings({"LockNotBeforeTry", "WaitNotInLoop"})
final class KillTrials {
    private static final String CALM = "members=1 faults=0 client-loss-permille=0 drift-permille=0 minority=0";
    private static final Step NOTHING = () -> {};

    private interface Step {
        void run() throws Exception;
    }

    private int scenes;

    /**
     * A thread of a victim waits, then a survivor does. The victim runs {@code first} before both, and {@code last} in
     * the very turn in which it ends. A third process runs {@code later}. The world fails if the survivor does not end.
     */
    private void scene(World world, Step first, Step waits, Step survives, Step last, Step later) {
        int scene = ++scenes;
        AtomicBoolean hasRunOn = new AtomicBoolean();
        world.always("the waiter of scene " + scene + " runs no more code", () -> !hasRunOn.get());
        world.process("victim" + scene, me -> {
            first.run();
            me.start(new FutureTask<>(() -> {
                try {
                    waits.run();
                    return null;
                } finally {
                    hasRunOn.set(true);
                }
            }));
            SECONDS.sleep(2);
            last.run();
        });
        world.process("survivor" + scene, me -> {
            SECONDS.sleep(1);
            survives.run();
        });
        world.process("later" + scene, me -> {
            SECONDS.sleep(3);
            later.run();
        });
    }

    private interface Use<T> {
        void on(T shared) throws Exception;
    }

    private <T> void diesBeforeTheSignal(World world, T shared, Use<T> waits, Use<T> signals) {
        scene(world, NOTHING, () -> waits.on(shared), () -> waits.on(shared), NOTHING, () -> signals.on(shared));
    }

    private <T> void diesAroundTheSignal(World world, Supplier<T> create, Use<T> waits, Use<T> signals) {
        diesBeforeTheSignal(world, create.get(), waits, signals);
        T shared = create.get();
        scene(world, NOTHING, () -> waits.on(shared), () -> waits.on(shared), () -> signals.on(shared), NOTHING);
    }

    @EtcdWorlds(value = 3, set = CALM)
    void killedWorkersLeaveALatch(World world) {
        CountDownLatch seeded = new CountDownLatch(1);
        world.process("seed", me -> {
            SECONDS.sleep(30);
            seeded.countDown();
        });
        for (int i = 0; i < 20; i++) {
            world.mayKill("worker" + i).process("worker" + i, me -> seeded.await());
        }
    }

    @EtcdWorlds(value = 2, set = CALM)
    void theDeadLeaveLatchesSemaphoresAndFutures(World world) {
        diesAroundTheSignal(world, () -> new CountDownLatch(1), CountDownLatch::await, CountDownLatch::countDown);
        diesAroundTheSignal(world, () -> new Semaphore(0), Semaphore::acquire, Semaphore::release);
        diesAroundTheSignal(world, () -> new Semaphore(0, true), Semaphore::acquireUninterruptibly, Semaphore::release);
        diesAroundTheSignal(
                world,
                () -> new Semaphore(0),
                permits -> assertThat(permits.tryAcquire(9, SECONDS)).isTrue(),
                Semaphore::release);
        diesAroundTheSignal(
                world, CompletableFuture<Integer>::new, CompletableFuture::join, future -> future.complete(1));
        diesAroundTheSignal(world, () -> new FutureTask<>(() -> 1), FutureTask::get, FutureTask::run);
        diesAroundTheSignal(world, () -> new Phaser(1), phaser -> phaser.awaitAdvance(0), Phaser::arrive);
    }

    @EtcdWorlds(value = 2, set = CALM)
    void theDeadLeaveQueues(World world) {
        List<Supplier<BlockingQueue<Integer>>> buffers = List.of(
                LinkedBlockingQueue::new,
                LinkedBlockingDeque::new,
                PriorityBlockingQueue::new,
                () -> new ArrayBlockingQueue<>(1, true));
        buffers.forEach(create -> diesAroundTheSignal(world, create, BlockingQueue::take, queue -> queue.put(1)));
        diesAroundTheSignal(
                world,
                () -> new ArrayBlockingQueue<>(1, false, List.of(0)),
                queue -> queue.put(1),
                BlockingQueue::take);
    }

    @EtcdWorlds(value = 2, set = CALM)
    void theDeadLeaveHandOffs(World world) {
        for (boolean isFair : List.of(true, false)) {
            diesBeforeTheSignal(
                    world,
                    new SynchronousQueue<Integer>(isFair),
                    BlockingQueue::take,
                    queue -> assertThat(List.of(queue.offer(1), queue.offer(2))).containsExactly(true, false));
            diesBeforeTheSignal(
                    world,
                    new SynchronousQueue<Integer>(isFair),
                    queue -> queue.put(1),
                    queue -> assertThat(queue.drainTo(new ArrayList<>())).isOne());
        }
        diesBeforeTheSignal(world, new LinkedTransferQueue<Integer>(), BlockingQueue::take, queue -> queue.put(1));
        diesBeforeTheSignal(world, new LinkedTransferQueue<Integer>(), queue -> queue.transfer(1), BlockingQueue::take);
        Exchanger<String> exchanger = new Exchanger<>();
        Step meets = () -> {
            SECONDS.sleep(2);
            assertThat(exchanger.exchange("live")).isEqualTo("live");
        };
        scene(world, NOTHING, () -> exchanger.exchange("dead"), meets, NOTHING, meets);
    }

    @EtcdWorlds(value = 2, set = CALM)
    void theDeadLeaveAndReleaseLocks(World world) {
        for (boolean unlocks : List.of(true, false)) {
            BiConsumer<Lock, Lock> contend = (held, wanted) ->
                    scene(world, held::lock, wanted::lock, wanted::lock, unlocks ? held::unlock : NOTHING, NOTHING);
            Stream.of(new ReentrantLock(), new ReentrantLock(true)).forEach(lock -> contend.accept(lock, lock));
            List<Supplier<ReadWriteLock>> kinds = List.of(
                    ReentrantReadWriteLock::new,
                    () -> new ReentrantReadWriteLock(true),
                    () -> new StampedLock().asReadWriteLock());
            for (Supplier<ReadWriteLock> kind : kinds) {
                ReadWriteLock read = kind.get();
                ReadWriteLock written = kind.get();
                contend.accept(read.readLock(), read.writeLock());
                contend.accept(written.writeLock(), written.readLock());
            }
        }
    }

    @EtcdWorlds(value = 2, set = CALM)
    void aLiveReaderKeepsItsLock(World world) {
        for (ReadWriteLock lock : List.of(new ReentrantReadWriteLock(), new StampedLock().asReadWriteLock())) {
            Step reads = () -> {
                lock.readLock().lock();
                SECONDS.sleep(5);
                lock.readLock().unlock();
            };
            scene(world, lock.readLock()::lock, reads, reads, NOTHING, () -> {
                assertThat(lock.writeLock().tryLock()).isFalse();
                lock.writeLock().lock();
            });
        }
    }

    @EtcdWorlds(value = 2, set = CALM)
    void aSignalToTheDeadIsPassedOn(World world) {
        diesAroundTheSignal(
                world,
                Object::new,
                monitor -> {
                    synchronized (monitor) {
                        monitor.wait();
                    }
                },
                monitor -> {
                    synchronized (monitor) {
                        monitor.notify();
                    }
                });
        for (Lock lock : List.of(new ReentrantLock(), new ReentrantReadWriteLock().writeLock())) {
            Condition condition = lock.newCondition();
            Step waits = () -> {
                lock.lock();
                condition.awaitUninterruptibly();
            };
            Step signalsAndBarges = () -> {
                lock.lock();
                condition.signal();
                lock.unlock();
                lock.lock();
                SECONDS.sleep(1);
            };
            scene(world, NOTHING, waits, waits, signalsAndBarges, NOTHING);
        }
    }

    @EtcdWorlds(value = 2, set = CALM)
    void theDeadTakeBackTheirArrival(World world) {
        diesBeforeTheSignal(world, new CyclicBarrier(3), CyclicBarrier::await, barrier -> {
            assertThat(barrier.getNumberWaiting()).isOne();
            new Thread(new FutureTask<>(barrier::await)).start();
            barrier.await();
        });
        diesBeforeTheSignal(world, new Phaser(3), Phaser::arriveAndAwaitAdvance, phaser -> {
            assertThat(phaser.getArrivedParties()).isOne();
            phaser.arrive();
            phaser.arrive();
        });
        Use<Phaser> joins = phaser -> {
            phaser.register();
            phaser.arriveAndAwaitAdvance();
        };
        diesBeforeTheSignal(world, new Phaser(1), joins, Phaser::arrive);
        Semaphore action = new Semaphore(0);
        diesBeforeTheSignal(
                world,
                new CyclicBarrier(1, action::acquireUninterruptibly),
                CyclicBarrier::await,
                barrier -> action.release());
    }

    /** A future runs its latest callback first, and wakes earlier waiters only afterwards. */
    @EtcdWorlds(value = 2, set = CALM)
    void aDeathInACallbackLeavesNoWaiterBehind(World world) {
        List<Use<CompletableFuture<Integer>>> joins =
                List.of(CompletableFuture::join, CompletableFuture::get, future -> future.get(999, SECONDS));
        for (Use<CompletableFuture<Integer>> join : joins) {
            CompletableFuture<Integer> shared = new CompletableFuture<>();
            Step completes = () -> {
                MILLISECONDS.sleep(1500);
                CompletableFuture<Void> unused = shared.thenRun(new Semaphore(0)::acquireUninterruptibly);
                shared.complete(1);
            };
            scene(world, NOTHING, completes, () -> join.on(shared), NOTHING, NOTHING);
        }
    }
}
