package dev.akkad.member.meter;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts each step of the autopilot and each reason for waiting, and keeps the last ones. Thread-safe. */
public final class AutopilotLog {
    private static final Logger LOG = LoggerFactory.getLogger(AutopilotLog.class);
    private static final int KEPT_MAX = 32;
    private static final long REMINDER_MILLIS = 60_000;

    /** @param rule such as {@code join} or {@code repair} */
    public record Line(long wallMillis, String rule, boolean isWaiting, String text) {}

    /** By rule. */
    public final Counts steps = new Counts();

    public final Counts waits = new Counts();

    private final Deque<Line> lines = new ArrayDeque<>();

    public synchronized void step(long wallMillis, String rule, String text) {
        steps.of(rule).increment();
        LOG.atInfo().addKeyValue("rule", rule).log("autopilot: " + text);
        keep(new Line(wallMillis, rule, false, text));
    }

    /** May be called in every round: the same reason is logged once a minute. */
    public synchronized void waiting(long wallMillis, String rule, String reason) {
        if (lines.stream()
                .noneMatch(line ->
                        line.text().equals(reason) && Math.abs(wallMillis - line.wallMillis()) < REMINDER_MILLIS)) {
            waits.of(rule).increment();
            LOG.atWarn().addKeyValue("rule", rule).log("autopilot waits: " + reason);
            keep(new Line(wallMillis, rule, true, reason));
        }
    }

    private void keep(Line line) {
        if (lines.size() == KEPT_MAX) {
            lines.removeFirst();
        }
        lines.add(line);
    }

    /** Oldest first. */
    public synchronized List<Line> recent() {
        return List.copyOf(lines);
    }
}
