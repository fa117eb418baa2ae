package dev.akkad.it.cluster;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.log.LogLines;
import dev.akkad.server.log.LogMarkers;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The threads of one member in this JVM. New threads inherit their group, so it tells whose line Logback is given, and
 * which member an uncaught exception ends.
 */
final class MemberThreads extends ThreadGroup {
    static {
        // The JDK has one thread for all time-outs of futures, which would join the group of its first user.
        // What a member logs on it goes to the test's output.
        var unused = new CompletableFuture<Boolean>().completeOnTimeout(true, 0, TimeUnit.MILLISECONDS);
    }

    private final Appender<ILoggingEvent> log;
    private final CompletableFuture<Integer> halt;

    /** @param halt completed with the exit code after an uncaught exception */
    MemberThreads(String name, Path logFile, CompletableFuture<Integer> halt) {
        super(name);
        this.halt = halt;
        try {
            log = LogLines.appender(new FileOutputStream(logFile.toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Drops all further lines. */
    synchronized void closeLog() {
        log.stop();
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        LoggerFactory.getLogger(MemberThreads.class)
                .atError()
                .addMarker(LogMarkers.FATAL)
                .addKeyValue("thread", thread.getName())
                .setCause(failure)
                .log("unexpected failure, exiting");
        halt.complete(ExitCode.INTERNAL);
    }

    synchronized void log(ILoggingEvent event) {
        if (log.isStarted()) {
            log.doAppend(event);
        }
    }

    /** Null on a thread of no member. */
    static @Nullable MemberThreads current() {
        return Thread.currentThread().getThreadGroup() instanceof MemberThreads threads ? threads : null;
    }
}
