package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.api.PortFixture;
import dev.akkad.api.port.PortLoop;
import dev.akkad.api.port.PortThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class InboxTest {
    private final PortThreads threads = new PortThreads("test", 1);
    private final PortLoop loop = threads.firstLoop();
    private final Inbox inbox = new Inbox(loop);
    private final CountDownLatch ran = new CountDownLatch(1);

    @AfterEach
    void close() {
        PortFixture.await(threads.close());
    }

    @Test
    void aTaskThatFailsDoesNotHoldUpThoseBehindIt() throws InterruptedException {
        CountDownLatch ready = new CountDownLatch(1);
        loop.execute(() -> await(ready)); // so that both tasks are drained together
        inbox.execute(() -> {
            throw new IllegalStateException("on purpose");
        });
        inbox.execute(ran::countDown);
        ready.countDown();

        assertThat(ran.await(20, TimeUnit.SECONDS)).isTrue();
    }

    /** As when the jar of a running program is replaced. */
    @Test
    void codeThatCannotBeLoadedIsReportedAndBlocksNoOtherTask() throws Exception {
        CompletableFuture<Throwable> reported = new CompletableFuture<>();
        inbox.execute(() -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> reported.complete(failure));
            throw new NoClassDefFoundError("on purpose");
        });
        inbox.execute(ran::countDown);

        assertThat(reported.get(20, TimeUnit.SECONDS)).hasMessage("on purpose");
        assertThat(ran.await(20, TimeUnit.SECONDS)).isTrue();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
