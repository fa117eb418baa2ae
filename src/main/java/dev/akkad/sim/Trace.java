package dev.akkad.sim;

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
}
