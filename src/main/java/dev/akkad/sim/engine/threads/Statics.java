package dev.akkad.sim.engine.threads;

import org.jspecify.annotations.Nullable;

/**
 * Whether a class that outlives a world has been initialized in the present one. Rewritten classes ask this before
 * they use it. As in the JVM, a class counts as initialized as soon as its initializer has begun.
 */
public final class Statics {
    /** The name of such a class's static initializer, which can then run more than once. */
    public static final String INITIALIZER = "akkad$clinit";

    /** The loader of such classes. */
    public interface Loader {
        /** The number of the world that it serves, from 1. */
        long world();

        /** No further world may use its classes. */
        void retire();
    }

    private final Class<?> type;
    private final Loader loader;
    private long initializedInWorld;
    private boolean hasFailed;

    private Statics(Class<?> type) {
        this.type = type;
        this.loader = (Loader) type.getClassLoader();
    }

    public static Statics of(Class<?> type) {
        return new Statics(type);
    }

    /**
     * Whether the caller must initialize the class now.
     *
     * @param statics null if the initializer of a superclass asks, while the JVM initializes this class
     */
    public static boolean begin(@Nullable Statics statics) {
        if (statics == null) {
            return false;
        }
        if (statics.hasFailed) {
            throw new NoClassDefFoundError("Could not initialize class " + statics.type.getName());
        }
        long last = statics.initializedInWorld;
        statics.initializedInWorld = statics.loader.world();
        return last != statics.initializedInWorld;
    }

    /** Returns what the JVM throws for an initializer's failure. The class stays unusable, so its loader retires. */
    public static Error fail(Throwable failure, Statics statics) {
        statics.hasFailed = true;
        statics.loader.retire();
        return failure instanceof Error error ? error : new ExceptionInInitializerError(failure);
    }

    static boolean isInitializer(StackWalker.StackFrame frame) {
        return frame.getMethodName().equals("<clinit>") || frame.getMethodName().equals(INITIALIZER);
    }
}
