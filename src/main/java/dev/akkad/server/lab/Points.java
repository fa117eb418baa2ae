package dev.akkad.server.lab;

import java.io.IOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The terms set on each named point. Thread-safe; a point without terms costs one map lookup. */
final class Points {
    /** gofail's error texts. */
    static final String UNKNOWN = "failpoint: failpoint does not exist";

    static final String DISABLED = "failpoint: failpoint is disabled";

    private static final Logger LOG = LoggerFactory.getLogger(Points.class);

    private final Map<Point, Terms> terms = Collections.synchronizedMap(new EnumMap<>(Point.class));
    private final RandomGenerator random;
    private final Consumer<String> crash;
    private final Object answering = new Object();

    /** @param crash halts the process; receives the reason */
    Points(RandomGenerator random, Consumer<String> crash) {
        this.random = random;
        this.crash = crash;
    }

    /**
     * Called when execution reaches a point.
     *
     * @throws IOException if the operation is to fail
     */
    void hit(Point point) throws IOException {
        Terms here = terms.get(point);
        if (here == null) {
            return;
        }
        Action action = here.next();
        if (action instanceof Action.Sleep sleep) {
            Waits.hold(sleep.time().toNanos(), () -> terms.get(point) == here);
        } else if (action instanceof Action.Panic panic) {
            crash("failpoint panic: " + panic.text());
        } else if (action instanceof Action.Print) {
            LOG.info("failpoint print: {}", point.text());
        } else if (action instanceof Action.Fail failure && point.fails()) {
            throw failure(failure.text());
        }
    }

    /** An injected failure can end the process, so it waits until the request that set it is answered. */
    IOException failure(String text) {
        withoutCrash(() -> LOG.info("lab: {}", text));
        return new IOException(text);
    }

    /** Halts the process, but only after a request in progress is answered ({@link #withoutCrash}). */
    void crash(String reason) {
        synchronized (answering) {
            crash.accept(reason);
        }
    }

    /** Defers crashes while {@code work} runs, so the client that sets a point always gets its response. */
    void withoutCrash(Runnable work) {
        synchronized (answering) {
            work.run();
        }
    }

    /** @throws IllegalArgumentException if the point is unknown or the terms are invalid */
    void enable(String name, String text) {
        terms.put(named(name), Terms.parse(name, text, random));
        LOG.warn("lab: {}={}", name, text);
    }

    /** @throws IllegalArgumentException when there is nothing to disable */
    void disable(String name) {
        if (terms.remove(named(name)) == null) {
            throw new IllegalArgumentException(DISABLED);
        }
        LOG.warn("lab: {} is disabled", name);
    }

    void disableAll() {
        terms.clear();
    }

    /**
     * The terms of a point; null = none.
     *
     * @throws IllegalArgumentException if there is no such point
     */
    @Nullable
    Terms get(String name) {
        return terms.get(named(name));
    }

    private static Point named(String name) {
        return Point.named(name).orElseThrow(() -> new IllegalArgumentException(UNKNOWN));
    }

    /** {@code name=terms;name=terms}, as {@code GOFAIL_FAILPOINTS} has them. */
    void enableAll(String assignments) {
        for (String assignment : assignments.split(";", -1)) {
            String[] sides = assignment.split("=", -1);
            if (sides.length == 2) {
                enable(sides[0].strip(), sides[1]);
            } else if (!assignment.isBlank()) {
                throw new IllegalArgumentException("bad failpoint \"" + assignment + "\"");
            }
        }
    }
}
