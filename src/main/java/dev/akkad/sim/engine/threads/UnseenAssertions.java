package dev.akkad.sim.engine.threads;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Failed assertions that a future keeps to itself. They fail the world, unless the program has seen them by its end.
 */
public final class UnseenAssertions {
    /** Causes may form a cycle. */
    private static final int CAUSES_MAX = 20;

    /** @param nanos the world's time when it failed */
    public record Kept(Life life, Throwable failure, long nanos) {
        /** A process may be killed just before it joins. Its next life then shows that the failure was expected. */
        private boolean isRepeatedBy(Kept later) {
            return !life.equals(later.life) && life.clock().equals(later.life.clock()) && site().equals(later.site());
        }

        private List<StackTraceElement> site() {
            return Stream.of(failure.getStackTrace())
                    .takeWhile(frame -> !frame.getClassName().equals(Stages.class.getName()))
                    .toList();
        }
    }

    private final Map<Throwable, Kept> unseen = new LinkedHashMap<>();

    UnseenAssertions() {}

    public Optional<Kept> first() {
        return unseen.values().stream().findFirst();
    }

    /** @param thrown what a future fails with */
    public static void keep(@Nullable Throwable thrown) {
        Life life = Life.currentOrNull();
        if (life != null && thrown != null) {
            Scheduler scheduler = life.scheduler();
            assertionsIn(thrown)
                    .findFirst()
                    .ifPresent(failure -> scheduler
                            .assertions()
                            .unseen
                            .putIfAbsent(
                                    failure,
                                    new Kept(life, failure, scheduler.loop().nowNanos())));
        }
    }

    /** @param thrown what the program gets from a future */
    public static void see(@Nullable Throwable thrown) {
        Life life = Life.currentOrNull();
        if (life != null && thrown != null) {
            assertionsIn(thrown).forEach(life.scheduler().assertions()::forget);
        }
    }

    private void forget(Throwable failure) {
        Kept seen = unseen.remove(failure);
        if (seen != null) {
            unseen.values().removeIf(earlier -> earlier.isRepeatedBy(seen));
        }
    }

    private static Stream<Throwable> assertionsIn(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .filter(AssertionError.class::isInstance);
    }
}
