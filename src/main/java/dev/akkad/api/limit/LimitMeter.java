package dev.akkad.api.limit;

import dev.akkad.base.EnumNames;
import dev.akkad.base.LogThrottle;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts what each rule has limited, and logs that at most once a minute. Thread-safe. */
public final class LimitMeter {
    private static final Logger LOG = LoggerFactory.getLogger(LimitMeter.class);

    private final Map<Series, Long> counts = new HashMap<>();
    private final LogThrottle lines = LogThrottle.perMinute(1);

    public enum Action {
        DELAYED,
        REFUSED,
        DRY_RUN
    }

    /** @param rule from the file, so no client can add a series */
    public record Series(String rule, Action action) {}

    LimitMeter() {}

    public void count(LimitRule rule, Action action, String client, long nowNanos) {
        if (add(new Series(rule.selector(), action), nowNanos)) {
            LOG.atWarn()
                    .addKeyValue("client", client)
                    .addKeyValue("rule", rule.selector())
                    .addKeyValue("action", EnumNames.of(action))
                    .log("a client is over its limit");
        }
    }

    /** Returns whether a line is due. */
    private synchronized boolean add(Series series, long nowNanos) {
        counts.merge(series, 1L, Long::sum);
        return lines.admits(series, TimeUnit.NANOSECONDS.toMillis(nowNanos));
    }

    public synchronized Map<Series, Long> counts() {
        return Map.copyOf(counts);
    }
}
