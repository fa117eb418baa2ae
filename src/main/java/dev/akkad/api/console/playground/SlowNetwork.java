package dev.akkad.api.console.playground;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The switch "Slow the network". A restarted member has forgotten its faults, so each process is told. Thread-safe. */
final class SlowNetwork {
    /** A pre-vote and a vote take four messages, which must fit well into one time-out. */
    private static final int DELAYS_IN_A_TIMEOUT = 10;

    /** The last process of each member that has been told of the switch's position. */
    private final Map<String, Long> told = new HashMap<>();

    /** Null until it is first used, so that delays which somebody has set by hand stay. */
    private @Nullable Boolean isOn;

    synchronized void turn(boolean on) {
        isOn = on;
        told.clear();
    }

    /**
     * @param member a row of the scene
     * @param delay sets the milliseconds by which that member sends late
     */
    synchronized void tell(JsonNode member, LongConsumer delay) {
        String name = member.path("name").asText();
        Long pid = member.path("pid").asLong();
        JsonNode scene = member.path("scene");
        // Before it has the cluster's state, it does not know its peers.
        if (isOn == null || !scene.has("auth") || pid.equals(told.get(name))) {
            return;
        }
        if (isOn) {
            delay.accept(Math.max(1, scene.path("electionTimeout").asLong() / DELAYS_IN_A_TIMEOUT));
        } else if (scene.findValues("delayMillis").stream().anyMatch(millis -> millis.asLong() > 0)) {
            delay.accept(0);
        }
        told.put(name, pid);
    }
}
