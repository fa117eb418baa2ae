package dev.akkad.sim.report;

import java.util.Map;
import java.util.function.Supplier;

/** Receives a run's events as they happen. The text is built only if the receiver asks for it. */
@FunctionalInterface
public interface Trace {
    Trace NONE = (nanos, what, who, text) -> {};

    /**
     * @param nanos virtual time
     * @param what kind of event
     * @param who member or client
     */
    void tell(long nanos, String what, String who, Supplier<String> text);

    /** Whether it wants every message and every change of a log, which are many. */
    default boolean showsRaft() {
        return false;
    }

    /**
     * An event with fields of its own.
     *
     * @param fields numbers, booleans, texts and lists without texts; one may be its text
     */
    default void show(long nanos, String what, String who, Map<String, Object> fields) {}
}
