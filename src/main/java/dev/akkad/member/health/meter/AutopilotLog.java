package dev.akkad.member.health.meter;

import dev.akkad.base.LogThrottle;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts each step of the autopilot and each reason for waiting, and keeps the last ones. Thread-safe. */
public final class AutopilotLog {
    private static final Logger LOG = LoggerFactory.getLogger(AutopilotLog.class);
    private static final int KEPT_MAX = 32;
    /** A joiner repeats its request at least this often. */
    private static final long CURRENT_MILLIS = 12_000;
    /** The others wait as a matter of course, or have a finding of their own. */
    private static final Set<String> HEALING_RULES = Set.of("join", "repair", "promote");

    /** @param rule such as {@code join} or {@code repair} */
    public record Line(long wallMillis, String rule, boolean isWaiting, String text) {}

    /** @param millis for how long a rule has waited without a step */
    public record Wait(String reason, long millis) {
        public static final Wait NONE = new Wait("", 0);
    }

    private record Waiting(String reason, long sinceMillis, long lastMillis) {}

    /** By rule. */
    public final Counts steps = new Counts();

    public final Counts waits = new Counts();

    private final LogThrottle reasons = LogThrottle.perMinute(1);
    private final Deque<Line> lines = new ArrayDeque<>();
    private final Map<String, Waiting> waiting = new TreeMap<>();
    private volatile boolean hasFilesAside;
    private volatile BooleanSupplier isPaused = () -> false;

    public synchronized void step(long wallMillis, String rule, String text) {
        steps.of(rule).increment();
        waiting.remove(rule);
        LOG.atInfo().addKeyValue("rule", rule).log("autopilot: " + text);
        keep(new Line(wallMillis, rule, false, text));
    }

    /** May be called in every round: the same reason is logged once a minute. */
    public synchronized void waiting(long wallMillis, String rule, String reason) {
        if (HEALING_RULES.contains(rule)) {
            Waiting before = waiting.get(rule);
            long since = before != null && isCurrent(before, wallMillis) ? before.sinceMillis() : wallMillis;
            waiting.put(rule, new Waiting(reason, since, wallMillis));
        }
        if (reasons.admits(reason, wallMillis)) {
            waits.of(rule).increment();
            LOG.atWarn().addKeyValue("rule", rule).log("autopilot waits: " + reason);
            keep(new Line(wallMillis, rule, true, reason));
        }
    }

    private static boolean isCurrent(Waiting wait, long wallMillis) {
        return Math.abs(wallMillis - wait.lastMillis()) <= CURRENT_MILLIS;
    }

    /** The oldest wait that keeps a member from joining, or from being repaired or promoted. */
    public synchronized Wait longestWait(long wallMillis) {
        return waiting.values().stream()
                .filter(wait -> isCurrent(wait, wallMillis))
                .map(wait -> new Wait(wait.reason(), Math.max(0, wait.lastMillis() - wait.sinceMillis())))
                .max(Comparator.comparingLong(Wait::millis))
                .orElse(Wait.NONE);
    }

    /** Whether {@code member.damaged} exists in the data directory. */
    public boolean hasFilesAside() {
        return hasFilesAside;
    }

    public void filesAside(boolean exist) {
        hasFilesAside = exist;
    }

    public boolean isPaused() {
        return isPaused.getAsBoolean();
    }

    public void bindPaused(BooleanSupplier paused) {
        isPaused = paused;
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
