package dev.akkad.engine.worlds;

import org.jspecify.annotations.Nullable;

/**
 * Why a world has failed.
 *
 * @param kind the same for two worlds that fail in the same way
 */
record Failure(String kind, String text, @Nullable Throwable cause) {
    /** The kind of a program that has left the world. Fewer faults would not explain that any better. */
    static final String BORDER = "border";
}
