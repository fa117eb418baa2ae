package dev.akkad.sim.engine.worlds;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.akkad.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Random steps on a random ThreadPoolExecutor. The pool comes to rest after each, so that all its counts are defined.
 */
final class PoolProgram {
    private static final int STEPS = 16;

    private final class Job implements Runnable, Comparable<Job> {
        private final int number = submitted++;
        private final CountDownLatch gate = new CountDownLatch(1);

        @Override
        public void run() {
            if (Thread.currentThread().equals(caller)) {
                log.add("the caller runs " + number);
                return;
            }
            running.add(this);
            try {
                gate.await();
            } catch (InterruptedException e) {
                interrupted.incrementAndGet();
            }
            finished.incrementAndGet();
            running.remove(this);
        }

        @Override
        public int compareTo(Job other) {
            return Integer.compare(other.number, number);
        }

        @Override
        public String toString() {
            return "job" + number;
        }
    }

    private final Thread caller = Thread.currentThread();
    private final List<String> log = new ArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Set<Job> running = new ConcurrentSkipListSet<>();
    private final AtomicInteger finished = new AtomicInteger();
    private final AtomicInteger interrupted = new AtomicInteger();
    private final SplittableRandom random;
    private final BlockingQueue<Runnable> queue;
    private final boolean shrinks;
    private final ThreadPoolExecutor pool;
    private int submitted;
    private int dropped;
    private boolean isStopped;

    PoolProgram(SplittableRandom random) {
        this.random = random;
        this.queue = switch (random.nextInt(5)) {
            case 0 -> new SynchronousQueue<>();
            case 1 -> new LinkedBlockingQueue<>();
            case 2 -> new PriorityBlockingQueue<>();
            default -> new ArrayBlockingQueue<>(random.nextInt(1, 3));
        };
        // When an idle worker reaches a SynchronousQueue is not defined, so such a pool keeps none.
        boolean handsOff = queue instanceof SynchronousQueue;
        int core = handsOff ? 0 : random.nextInt(3);
        this.shrinks = handsOff || random.nextBoolean();
        RejectedExecutionHandler policy = List.of(
                        new ThreadPoolExecutor.AbortPolicy(),
                        new ThreadPoolExecutor.CallerRunsPolicy(),
                        new ThreadPoolExecutor.DiscardPolicy(),
                        new ThreadPoolExecutor.DiscardOldestPolicy())
                .get(random.nextInt(handsOff ? 3 : 4));
        ThreadFactory factory = work -> {
            Thread thread = new Thread(work);
            threads.add(thread);
            return thread;
        };
        this.pool = new ThreadPoolExecutor(
                core,
                random.nextInt(Math.max(1, core), 4),
                1,
                shrinks ? MILLISECONDS : HOURS,
                queue,
                factory,
                (job, full) -> {
                    dropped++;
                    policy.rejectedExecution(job, full);
                });
    }

    List<String> run() throws InterruptedException {
        for (int i = 0; i < STEPS; i++) {
            step(random.nextInt(i < STEPS - 4 ? 10 : 12));
            Eventually.holds("the pool comes to rest after " + log, () -> {
                String before = state();
                return isAtRest() && state().equals(before);
            });
            log.add(state());
        }
        log.add("dropped " + pool.shutdownNow() + ", terminated " + pool.awaitTermination(1, HOURS));
        return log;
    }

    private void step(int kind) {
        switch (kind) {
            case 0, 1, 2 -> running.stream().findFirst().ifPresent(job -> job.gate.countDown());
            case 3 -> dropped += !queue.isEmpty() && pool.remove(queue.peek()) ? 1 : 0;
            case 10 -> pool.shutdown();
            case 11 -> {
                isStopped = true;
                dropped += pool.shutdownNow().size();
            }
            default -> {
                try {
                    pool.execute(new Job());
                } catch (RejectedExecutionException e) {
                    log.add("rejected");
                }
            }
        }
    }

    private boolean isAtRest() {
        int busy = running.size();
        int size = pool.getPoolSize();
        int kept = pool.isShutdown() ? 0 : shrinks ? pool.getCorePoolSize() : size;
        return running.stream().noneMatch(job -> isStopped || job.gate.getCount() == 0)
                && submitted == dropped + finished.get() + busy + queue.size()
                && pool.getActiveCount() == busy
                && (queue.isEmpty() || size == busy)
                && size <= Math.max(kept, busy)
                && threads.stream().filter(Thread::isAlive).count() == size;
    }

    private String state() {
        return "running %s queued %s threads %d/%d/%d/%d tasks %d/%d interrupted %s terminating %b terminated %b"
                .formatted(
                        running,
                        pool.getQueue(),
                        pool.getActiveCount(),
                        pool.getPoolSize(),
                        pool.getLargestPoolSize(),
                        pool.getMaximumPoolSize(),
                        pool.getCompletedTaskCount(),
                        pool.getTaskCount(),
                        interrupted,
                        pool.isTerminating(),
                        pool.isTerminated());
    }
}
