package dev.akkad.sim.engine.threads;

import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Wraps the work that a program gives to a future, so that {@link UnseenAssertions} hears what it throws or handles.
 */
@SuppressWarnings({"overloads", "FunctionalInterfaceClash"}) // rewritten classes choose by the descriptor
public final class Stages {
    private interface Work<T, E extends Exception> {
        T call() throws E;
    }

    private Stages() {}

    private static <T, E extends Exception> T call(Work<T, E> work) throws E {
        try {
            return work.call();
        } catch (Throwable thrown) {
            UnseenAssertions.keep(thrown);
            throw thrown;
        }
    }

    private static void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    /** The future decides about null: the JDK's refuse it, and a mock gets it from {@code any()}. */
    @SuppressWarnings("NullAway")
    private static <T> T unlessNull(T work, T wrapped) {
        return work == null ? null : wrapped;
    }

    public static Runnable watch(Runnable work) {
        return unlessNull(work, () -> run(work));
    }

    public static <T> Callable<T> watch(Callable<T> work) {
        return unlessNull(work, () -> call(work::call));
    }

    public static <T> Supplier<T> watch(Supplier<T> work) {
        return unlessNull(work, () -> call(work::get));
    }

    public static <T> Consumer<T> watch(Consumer<T> work) {
        return unlessNull(work, value -> run(() -> work.accept(value)));
    }

    public static <T, U> BiConsumer<T, U> watch(BiConsumer<T, U> work) {
        return unlessNull(work, (first, second) -> run(() -> work.accept(first, second)));
    }

    public static <T, R> Function<T, R> watch(Function<T, R> work) {
        return unlessNull(work, value -> call(() -> work.apply(value)));
    }

    public static <T, U, R> BiFunction<T, U, R> watch(BiFunction<T, U, R> work) {
        return unlessNull(work, (first, second) -> call(() -> work.apply(first, second)));
    }

    public static <R> Function<Throwable, R> watchHandler(Function<Throwable, R> work) {
        return unlessNull(work, thrown -> {
            UnseenAssertions.see(thrown);
            return call(() -> work.apply(thrown));
        });
    }

    public static <T, R> BiFunction<T, Throwable, R> watchHandler(BiFunction<T, Throwable, R> work) {
        return unlessNull(work, (value, thrown) -> {
            UnseenAssertions.see(thrown);
            return call(() -> work.apply(value, thrown));
        });
    }
}
