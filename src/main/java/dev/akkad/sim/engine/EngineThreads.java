package dev.akkad.sim.engine;

import dev.akkad.embed.AkkadException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the threads of a cluster or of one member. Their names, such as {@code akkad-3-m1-peers}, also tell {@link
 * ClusterLog} whose line it is given.
 */
record EngineThreads(int cluster, String member) {
    private static final String ALL = "all";
    private static final Pattern NAME = Pattern.compile("akkad-(\\d{1,9})-(m\\d|" + ALL + ")-");

    static EngineThreads ofCluster(int cluster) {
        return new EngineThreads(cluster, ALL);
    }

    /** Whom the current thread works for; null if it is not one of ours. */
    static @Nullable EngineThreads current() {
        Matcher name = NAME.matcher(Thread.currentThread().getName());
        return name.lookingAt() ? new EngineThreads(Integer.parseInt(name.group(1)), name.group(2)) : null;
    }

    EngineThreads ofMember(String name) {
        return new EngineThreads(cluster, name);
    }

    /** What every thread's name begins with, before a hyphen. Akka does that with the name of an actor system. */
    String name() {
        return "akkad-" + cluster + "-" + member;
    }

    ThreadFactory factory(String job) {
        return work -> {
            Thread thread = new Thread(null, work, name() + "-" + job, 0, false);
            thread.setDaemon(true);
            thread.setContextClassLoader(EngineThreads.class.getClassLoader());
            return thread;
        };
    }

    /** Runs {@code work} on a new thread. */
    <T> CompletableFuture<T> begin(Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                work, task -> factory("control").newThread(task).start());
    }

    /** Runs {@code work} on a new thread and waits for it, through interrupts too: all our work is bounded. */
    <T> T call(Supplier<T> work) {
        return join(begin(work));
    }

    void run(Runnable work) {
        boolean unused = call(() -> {
            work.run();
            return true;
        });
    }

    static <T> T join(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof AkkadException failure) {
                // Thrown anew, so that the stack trace shows the caller's line.
                throw new AkkadException(String.valueOf(failure.getMessage()), failure.getCause());
            }
            throw new AkkadException("akkad failed unexpectedly: " + e.getCause(), e.getCause());
        }
    }
}
