package dev.akkad.it.cluster;

import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import java.time.Duration;

/** Sends requests to one member: one attempt, one deadline. */
public interface Endpoint {
    Duration DEADLINE = Duration.ofSeconds(3);

    /** @throws CallFailedException on a time-out or an error response */
    Result execute(Action action, Duration deadline);

    default Result execute(Action action) {
        return execute(action, DEADLINE);
    }

    /** Watches keys in [from, to) from a revision on, with previous values. */
    Watching watch(String name, String from, String to, long startRevision);

    /** Resets the reconnect backoff. */
    void hurry();
}
