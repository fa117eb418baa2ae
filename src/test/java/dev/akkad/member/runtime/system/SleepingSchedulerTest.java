package dev.akkad.member.runtime.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.dispatch.ExecutionContexts;
import akka.event.NoLogging;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;

final class SleepingSchedulerTest {
    private static final Duration SOON = Duration.ofMillis(1);
    private static final Duration NEVER = Duration.ofDays(1);
    private static final ExecutionContext DIRECT = ExecutionContexts.fromExecutor(Runnable::run);

    private final SleepingScheduler scheduler =
            new SleepingScheduler(ConfigFactory.empty(), NoLogging.getInstance(), Executors.defaultThreadFactory());

    @AfterEach
    void close() {
        scheduler.close();
    }

    @Test
    void aTaskIsEitherRunOrCancelled() throws InterruptedException {
        CountDownLatch ran = new CountDownLatch(1);
        Cancellable late = scheduler.scheduleOnce(NEVER, () -> {}, DIRECT);
        Cancellable soon = scheduler.scheduleOnce(SOON, ran::countDown, DIRECT);

        assertThat(ran.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(List.of(soon.cancel(), soon.isCancelled())).containsExactly(false, false);
        assertThat(List.of(late.cancel(), late.cancel(), late.isCancelled())).containsExactly(true, false, true);
    }

    @Test
    void bothKindsOfRepeatingTimerRepeat() throws InterruptedException {
        CountDownLatch rate = new CountDownLatch(3);
        CountDownLatch delay = new CountDownLatch(3);
        Cancellable byRate = scheduler.scheduleAtFixedRate(SOON, SOON, rate::countDown, DIRECT);
        Cancellable byDelay = scheduler.scheduleWithFixedDelay(SOON, SOON, delay::countDown, DIRECT);

        assertThat(rate.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(delay.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(byRate.cancel()).isTrue();
        byDelay.cancel();
        assertThat(List.of(byRate.isCancelled(), byDelay.isCancelled())).containsOnly(true);
    }

    @Test
    void closingRunsOnlyWhatAkkaMarkedAndRefusesMore() {
        List<String> ran = new CopyOnWriteArrayList<>();
        Scheduler.TaskRunOnClose marked = () -> ran.add("marked");
        scheduler.scheduleOnce(NEVER, marked, DIRECT);
        scheduler.scheduleOnce(NEVER, marked, DIRECT).cancel();
        scheduler.scheduleOnce(NEVER, () -> ran.add("plain"), DIRECT);

        scheduler.close();

        assertThat(ran).containsExactly("marked");
        assertThatThrownBy(() -> scheduler.scheduleOnce(SOON, () -> {}, DIRECT))
                .isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(SchedulerException.class);
    }
}
