package dev.akkad.member.health.meter;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A {@link Distribution} for each of a few labels, created on first use. */
public final class Distributions {
    private final Map<String, Distribution> byLabel = new ConcurrentHashMap<>();
    private final Supplier<Distribution> make;

    public Distributions(Supplier<Distribution> make) {
        this.make = make;
    }

    public Distribution of(String label) {
        Distribution known = byLabel.get(label);
        return known != null ? known : byLabel.computeIfAbsent(label, absent -> make.get());
    }

    /** Those of all labels used so far, sorted by label. */
    public Map<String, Distribution> all() {
        return new TreeMap<>(byLabel);
    }
}
