package dev.akkad.api.limit;

import dev.akkad.base.Bytes;
import java.util.List;
import java.util.stream.Stream;

/**
 * One rule of the file. A rule without any limit exempts what it selects from the later rules.
 *
 * @param client a name; {@link #EACH_CLIENT}; or empty for all clients together
 * @param prefix empty = any call, with or without keys
 * @param callsPerSecond like the other limits, {@link #UNLIMITED} if it is not set
 * @param isDryRun whether it only counts what it would limit
 */
public record LimitRule(
        String client,
        Bytes prefix,
        double callsPerSecond,
        double writesPerSecond,
        double bytesPerSecond,
        double watches,
        boolean isDryRun) {
    public static final String EACH_CLIENT = "*";
    public static final double UNLIMITED = Double.POSITIVE_INFINITY;

    /** A limit on writes alone must not exempt reads from the later rules. */
    boolean appliesTo(Demand demand) {
        return decides(demand.kind()) && selectsClient(demand) && selectsKeys(demand);
    }

    /** Whether one of the earlier rules is final for every call that this one selects and limits. */
    public boolean isHiddenBy(List<LimitRule> earlier) {
        List<LimitRule> wider = earlier.stream()
                .filter(rule -> !rule.isDryRun
                        && prefix.startsWith(rule.prefix)
                        && (rule.client.isEmpty() || rule.client.equals(EACH_CLIENT) || rule.client.equals(client)))
                .toList();
        return Stream.of(Demand.Kind.values())
                .filter(this::decides)
                .allMatch(kind -> wider.stream().anyMatch(rule -> rule.decides(kind)));
    }

    private boolean decides(Demand.Kind kind) {
        boolean limitsReads = callsPerSecond < UNLIMITED || bytesPerSecond < UNLIMITED;
        boolean limitsWrites = limitsReads || writesPerSecond < UNLIMITED;
        boolean limitsIt = switch (kind) {
            case READ, LIST, REPLAY -> limitsReads;
            case WRITE -> limitsWrites;
            case WATCH -> watches < UNLIMITED;
        };
        boolean isExemption = !limitsWrites && watches == UNLIMITED;
        return limitsIt || isExemption;
    }

    /** Whether later rules are ignored. A list of everything overlaps any prefix, and must not escape them by that. */
    boolean isFinalFor(Demand demand) {
        return !isDryRun && demand.ranges().stream().allMatch(range -> range.isUnder(prefix));
    }

    /** Without the first condition, anybody could use up a bucket that the users share. */
    private boolean selectsClient(Demand demand) {
        return client.isEmpty() ? demand.mayUseKeys() : client.equals(EACH_CLIENT) || client.equals(demand.client());
    }

    private boolean selectsKeys(Demand demand) {
        return prefix.isEmpty()
                || demand.ranges().stream().anyMatch(range -> range.key().startsWith(prefix) || range.contains(prefix));
    }

    /** For the log, and as the label of its metrics. */
    String selector() {
        return ((client.isEmpty() ? "" : "client=" + client) + (prefix.isEmpty() ? "" : " prefix=" + prefix.utf8()))
                .strip();
    }
}
