package dev.akkad.sim.engine.worlds;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a world has failed.
 *
 * @param kind the same for two worlds that fail in the same way
 */
record Failure(String kind, String text, @Nullable Throwable cause) {
    /** The kind of a program that has left the world. Fewer faults would not explain that any better. */
    static final String BORDER = "border";

    /** The kind of an assumption that has failed in the set-up or the test method, before there is a cluster. */
    static final String DISABLED = "disabled";

    /** The kind of an assumption that has failed in a process. */
    static final String SKIPPED = "skipped";

    /** The kind of a bug of akkad. */
    static final String OURS = "akkad";

    /** By name: the engine does not see JUnit's classes. */
    static boolean isAssumption(Throwable thrown) {
        return Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals("org.opentest4j.TestAbortedException"));
    }

    /** Stands above the text in the picture. */
    String meaning() {
        if (cause != null) {
            return cause instanceof AssertionError
                    ? "An assertion of the test failed in this simulated world."
                    : "The test's code threw an exception in this simulated world.";
        }
        return kind.equals(OURS) ? "The simulated cluster is at fault." : "The test failed in this simulated world.";
    }

    boolean skips() {
        return kind.equals(DISABLED) || kind.equals(SKIPPED);
    }
}
