package dev.akkad.tools.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An empty object by which a process shows that the target's owner is alive, and how far its changes reach.
 *
 * @param time when the process last saw the cluster
 * @param revision the last that was stored
 * @param isIdle whether the cluster had no later one
 * @param running for how long after that time the process counts as running; 0 = it has ended
 * @param next within what time it should be heard of again, or the next run of a regular job
 * @param expected the longest silence that is no reason to worry
 */
public record Heartbeat(
        Instant time,
        long process,
        long generation,
        long revision,
        boolean isIdle,
        Duration running,
        Duration next,
        Duration expected) {
    private static final Pattern FORM =
            Pattern.compile("heartbeat-N-N-N-N-(idle|busy)-N-N-N".replace("N", "(\\d{1,18})"));

    public static Optional<Heartbeat> parse(String name) {
        Matcher parts = FORM.matcher(name);
        IntToLongFunction number = group -> Long.parseLong(parts.group(group));
        return parts.matches()
                ? Optional.of(new Heartbeat(
                        Instant.ofEpochMilli(number.applyAsLong(1)),
                        number.applyAsLong(2),
                        number.applyAsLong(3),
                        number.applyAsLong(4),
                        parts.group(5).equals("idle"),
                        Duration.ofSeconds(number.applyAsLong(6)),
                        Duration.ofSeconds(number.applyAsLong(7)),
                        Duration.ofSeconds(number.applyAsLong(8))))
                : Optional.empty();
    }

    /** The object's name. */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "heartbeat-%d-%d-%d-%d-%s-%d-%d-%d",
                time.toEpochMilli(),
                process,
                generation,
                revision,
                isIdle ? "idle" : "busy",
                running.toSeconds(),
                next.toSeconds(),
                expected.toSeconds());
    }
}
