package dev.akkad.engine.threads;

import java.util.Objects;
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

    public static Runnable watch(Runnable work) {
        Objects.requireNonNull(work);
        return () -> run(work);
    }

    public static <T> Callable<T> watch(Callable<T> work) {
        Objects.requireNonNull(work);
        return () -> call(work::call);
    }

    public static <T> Supplier<T> watch(Supplier<T> work) {
        Objects.requireNonNull(work);
        return () -> call(work::get);
    }

    public static <T> Consumer<T> watch(Consumer<T> work) {
        Objects.requireNonNull(work);
        return value -> run(() -> work.accept(value));
    }

    public static <T, U> BiConsumer<T, U> watch(BiConsumer<T, U> work) {
        Objects.requireNonNull(work);
        return (first, second) -> run(() -> work.accept(first, second));
    }

    public static <T, R> Function<T, R> watch(Function<T, R> work) {
        Objects.requireNonNull(work);
        return value -> call(() -> work.apply(value));
    }

    public static <T, U, R> BiFunction<T, U, R> watch(BiFunction<T, U, R> work) {
        Objects.requireNonNull(work);
        return (first, second) -> call(() -> work.apply(first, second));
    }

    public static <R> Function<Throwable, R> watchHandler(Function<Throwable, R> work) {
        Objects.requireNonNull(work);
        return thrown -> {
            UnseenAssertions.see(thrown);
            return call(() -> work.apply(thrown));
        };
    }

    public static <T, R> BiFunction<T, Throwable, R> watchHandler(BiFunction<T, Throwable, R> work) {
        Objects.requireNonNull(work);
        return (value, thrown) -> {
            UnseenAssertions.see(thrown);
            return call(() -> work.apply(value, thrown));
        };
    }
}
