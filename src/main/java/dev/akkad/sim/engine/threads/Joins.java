package dev.akkad.sim.engine.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The calls by which a program learns that a future has failed; see {@link UnseenAssertions}. */
public final class Joins {
    private Joins() {}

    private static <T> T seeing(Supplier<T> join) {
        try {
            return join.get();
        } catch (RuntimeException | AssertionError e) {
            UnseenAssertions.see(e);
            throw e;
        }
    }

    @Replaces(inSuperCalls = false)
    public static <T> T get(Future<T> future) throws InterruptedException, ExecutionException {
        try {
            Strand.joins(future);
            return future.get();
        } catch (ExecutionException e) {
            UnseenAssertions.see(e);
            throw e;
        }
    }

    @Replaces(inSuperCalls = false)
    public static <T> T join(CompletableFuture<T> future) {
        Strand.joins(future);
        return seeing(future::join);
    }

    @Replaces(inSuperCalls = false)
    public static <T> T join(ForkJoinTask<T> task) {
        return seeing(task::join);
    }

    @Replaces(inSuperCalls = false)
    public static <T> T getNow(CompletableFuture<T> future, T otherwise) {
        return seeing(() -> future.getNow(otherwise));
    }

    /** The program is about to ask how it has ended. Reads fields, because an overriding method might ask again. */
    public static void inspect(@Nullable Object future) {
        if (future instanceof ForkJoinTask<?> task) {
            UnseenAssertions.see(task.getException());
        } else if (future instanceof FutureTask<?>
                && JdkInternals.getOrNull(future, "outcome") instanceof Throwable thrown) {
            UnseenAssertions.see(thrown);
        } else if (future instanceof CompletableFuture<?>) {
            Object result = JdkInternals.getOrNull(future, "result");
            if (result != null
                    && result.getClass().getName().equals("java.util.concurrent.CompletableFuture$AltResult")) {
                UnseenAssertions.see((Throwable) JdkInternals.getOrNull(result, "ex"));
            }
        }
    }
}
