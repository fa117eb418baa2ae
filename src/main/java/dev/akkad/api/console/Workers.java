package dev.akkad.api.console;

import dev.akkad.member.runtime.system.SpareThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the page's reads off its loop. Long ones have a thread of their own, so they delay no short one. */
final class Workers {
    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);
    private static final int WAITING_MAX = 32;

    private final ExecutorService brief = SpareThreads.of("akkad-page-read", 1, WAITING_MAX);
    private final ExecutorService lengthy = SpareThreads.of("akkad-page-scan", 1, WAITING_MAX);

    void brief(Exchange exchange, Runnable read) {
        run(brief, exchange, read);
    }

    void lengthy(Exchange exchange, Runnable read) {
        run(lengthy, exchange, read);
    }

    private static void run(Executor thread, Exchange exchange, Runnable read) {
        try {
            thread.execute(() -> {
                try {
                    if (!exchange.isOver()) {
                        read.run();
                    }
                } catch (RuntimeException e) { // a snapshot has replaced the store meanwhile
                    LOG.warn("a read of the page failed: {}", e.toString());
                    exchange.fail(Exchange.UNAVAILABLE, "The read failed. Try again.");
                }
            });
        } catch (RejectedExecutionException e) {
            exchange.fail(Exchange.UNAVAILABLE, "This member is busy with other viewers. Try again.");
        }
    }

    void close() {
        // Not shutdownNow: an interrupt would close the store's file channels.
        brief.shutdown();
        lengthy.shutdown();
    }
}
