package dev.akkad.member.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.concurrent.BlockContext;

@Timeout(60)
final class LanesTest {
    private static final int LIMIT_SECONDS = 20;

    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final Lanes lanes = new Lanes(this::thread);

    private Thread thread(Runnable work) {
        Thread thread = new Thread(work);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((any, thrown) -> assertThat(thrown).hasMessage("meant"));
        threads.add(thread);
        return thread;
    }

    @AfterEach
    void close() throws InterruptedException {
        lanes.close();
        for (Thread thread : threads) {
            thread.join(TimeUnit.SECONDS.toMillis(LIMIT_SECONDS));
            assertThat(thread.isAlive()).isFalse();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aThreadContinuesWithTheWorkItGaveToAnotherLane() throws Exception {
        List<Thread> path = new ArrayList<>();
        CompletableFuture<List<Thread>> whole = new CompletableFuture<>();
        lanes.execute(Lane.SELECTOR, () -> {
            path.add(Thread.currentThread());
            lanes.execute(Lane.RAFT, () -> {
                path.add(Thread.currentThread());
                lanes.execute(Lane.KEYSPACE, () -> {
                    path.add(Thread.currentThread());
                    lanes.execute(Lane.RAFT, () -> {
                        path.add(Thread.currentThread());
                        whole.complete(path);
                    });
                });
            });
        });

        assertThat(get(whole)).hasSize(4).containsOnly(path.get(0));
    }

    /** All lanes but one are held up, and then that one. */
    @Test
    void aLaneThatBlocksHoldsUpNoOther() {
        CountDownLatch free = new CountDownLatch(1);
        for (Lane last : Lane.values()) {
            CountDownLatch held = new CountDownLatch(Lane.values().length - 1);
            for (Lane lane : Lane.values()) {
                if (lane != last) {
                    lanes.execute(lane, () -> {
                        held.countDown();
                        await(free);
                    });
                }
            }
            await(held);
            CountDownLatch ran = new CountDownLatch(1);

            lanes.execute(last, ran::countDown);

            await(ran);
            free.countDown();
        }
    }

    /** Follow-up work of the first task must not wait for a task that may take long. */
    @Test
    void beforeWorkThatMayTakeLongTheRestIsHandedOver() {
        CountDownLatch selected = new CountDownLatch(1);
        CountDownLatch opened = new CountDownLatch(1);
        lanes.execute(Lane.RAFT, () -> {
            lanes.execute(Lane.KEYSPACE, () -> {
                await(selected);
                opened.countDown();
            });
            lanes.execute(Lane.SELECTOR, selected::countDown);
        });

        await(opened);
    }

    /** In production, Raft's ticks provide that submission. */
    @Test
    void workLeftByABusyThreadRunsOnTheNextExternalSubmission() {
        CountDownLatch left = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(1);
        CountDownLatch over = new CountDownLatch(1);
        lanes.execute(Lane.KEYSPACE, () -> {
            lanes.execute(Lane.RAFT, done::countDown);
            left.countDown();
            await(done);
            over.countDown();
        });
        await(left);

        lanes.execute(Lane.RAFT, () -> {});

        await(over);
    }

    private static void block(CountDownLatch latch) {
        BlockContext.current()
                .blockOn(
                        () -> {
                            await(latch);
                            return latch;
                        },
                        null);
    }

    /** This is how Akka waits for extensions. Tested on each lane, with work submitted before and meanwhile. */
    @Test
    void aTaskMayBlockOnWorkOfItsOwnLane() throws InterruptedException {
        for (Lane lane : Lane.values()) {
            CountDownLatch done = new CountDownLatch(1);
            lanes.execute(lane, () -> {
                CountDownLatch before = new CountDownLatch(1);
                lanes.execute(lane, before::countDown);
                block(before);
                CountDownLatch meanwhile = new CountDownLatch(1);
                BlockContext.current()
                        .blockOn(
                                () -> {
                                    lanes.execute(lane, meanwhile::countDown);
                                    await(meanwhile);
                                    return lane;
                                },
                                null);
                done.countDown();
            });
            await(done);
        }
    }

    /** Each blocking task costs a thread, which is released afterwards; beyond the limit they wait for each other. */
    @Test
    void replacementThreadsEndAndAreBounded() throws InterruptedException {
        CountDownLatch free = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(2 * Lanes.ASIDE_MAX);
        for (long left = done.getCount(); left > 0; left--) {
            lanes.execute(Lane.RAFT, () -> {
                block(free);
                done.countDown();
            });
        }
        CountDownLatch beside = new CountDownLatch(1);
        lanes.execute(Lane.KEYSPACE, beside::countDown);
        await(beside);
        free.countDown();
        await(done);

        while (threads.stream().filter(Thread::isAlive).count() > Lane.values().length) {
            Thread.onSpinWait();
        }
        assertThat(threads.size()).isBetween(Lane.values().length + 1, Lane.values().length + 2 * Lanes.ASIDE_MAX);
        aLaneThatBlocksHoldsUpNoOther();
    }

    @Test
    void aBusyLaneDoesNotStarveTheOthers() {
        CountDownLatch seen = new CountDownLatch(1);
        AtomicInteger turns = new AtomicInteger();
        Runnable busy = new Runnable() {
            @Override
            public void run() {
                if (turns.incrementAndGet() == 1) {
                    lanes.execute(Lane.SELECTOR, seen::countDown);
                }
                if (seen.getCount() > 0) {
                    lanes.execute(Lane.RAFT, this);
                }
            }
        };

        lanes.execute(Lane.RAFT, busy);

        await(seen);
    }

    @Test
    void aTaskThatThrowsEndsNoThread() {
        for (int i = 0; i < 2 * Lane.values().length; i++) {
            lanes.execute(Lane.RAFT, () -> {
                throw new IllegalStateException("meant");
            });
        }
        CountDownLatch after = new CountDownLatch(Lane.values().length);
        for (Lane lane : Lane.values()) {
            lanes.execute(lane, after::countDown);
        }

        await(after);
    }

    /** From many threads, and from lane to lane: nothing is lost, nothing overtakes, and no lane runs twice at once. */
    @Test
    void eachLaneRunsOneTaskAtATimeInOrder() throws InterruptedException {
        int givers = 4;
        int each = 20_000;
        Map<Lane, AtomicInteger> inside = new EnumMap<>(Lane.class);
        Map<Lane, int[]> last = new EnumMap<>(Lane.class);
        for (Lane lane : Lane.values()) {
            inside.put(lane, new AtomicInteger());
            last.put(lane, new int[givers]);
        }
        Queue<String> wrong = new ConcurrentLinkedQueue<>();
        CountDownLatch done = new CountDownLatch(2 * givers * each);
        List<Thread> all = new ArrayList<>();
        for (int giver = 0; giver < givers; giver++) {
            int number = giver;
            SplittableRandom random = new SplittableRandom(giver);
            Thread thread = new Thread(() -> {
                for (int i = 1; i <= each; i++) {
                    int turn = i;
                    Lane lane = Lane.values()[random.nextInt(Lane.values().length)];
                    Lane next = Lane.values()[random.nextInt(Lane.values().length)];
                    lanes.execute(lane, () -> {
                        if (inside.get(lane).incrementAndGet() != 1) {
                            wrong.add(lane + " runs twice");
                        }
                        if (last.get(lane)[number] >= turn) {
                            wrong.add(lane + ": " + turn + " after " + last.get(lane)[number]);
                        }
                        last.get(lane)[number] = turn;
                        lanes.execute(next, done::countDown);
                        inside.get(lane).decrementAndGet();
                        done.countDown();
                    });
                }
            });
            all.add(thread);
            thread.start();
        }
        for (Thread thread : all) {
            thread.join();
        }

        await(done);
        assertThat(wrong).isEmpty();
    }
}
