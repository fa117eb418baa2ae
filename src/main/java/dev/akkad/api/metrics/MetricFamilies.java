package dev.akkad.api.metrics;

import dev.akkad.member.health.meter.Distribution;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The page of one scrape, in Prometheus text format 0.0.4. Families are sorted by name and series by labels; a family
 * without series is left out.
 *
 * <p>Our own code because the Prometheus client appends {@code _total} to counters that etcd names without it, and
 * writes {@code le="1.0"} where rules written for etcd expect {@code le="1"}.
 */
public final class MetricFamilies {
    /** Divisors that convert what a {@link Distribution} holds to the unit on the page. */
    static final double SECONDS = 1e9;

    static final double MILLISECONDS = 1e6;
    static final double UNSCALED = 1;

    private final SortedMap<String, Family> families = new TreeMap<>();
    private final Function<Number, String> format;

    /** Spells values as etcd does, with an exponent from a million up. */
    MetricFamilies() {
        this(value -> TextFormat.number(value.doubleValue()));
    }

    private MetricFamilies(Function<Number, String> format) {
        this.format = format;
    }

    /** Spells integers with all their digits, so that a shell script can compare revisions and timestamps. */
    public static MetricFamilies withPlainIntegers() {
        return new MetricFamilies(Object::toString);
    }

    /** The series under one name. Labels are passed as name, value, name, value. */
    final class Family {
        private final String name;
        private final String head;
        private final SortedMap<String, String> linesByLabels = new TreeMap<>();

        private Family(String name, String help, String type) {
            this.name = name;
            this.head = "# HELP " + name + " " + TextFormat.help(help) + "\n# TYPE " + name + " " + type + "\n";
        }

        /** Adds a series to a counter or a gauge. */
        void add(Number value, String... labels) {
            String key = TextFormat.labels(labels);
            linesByLabels.put(key, line("", key, value));
        }

        void addSummary(double sum, long count, String... labels) {
            String key = TextFormat.labels(labels);
            linesByLabels.put(key, line("_sum", key, sum) + line("_count", key, count));
        }

        void addHistogram(double unit, Distribution values, String... labels) {
            String key = TextFormat.labels(labels);
            String bucket = key.isEmpty() ? "le=\"" : key + ",le=\"";
            StringBuilder lines = new StringBuilder();
            long count = 0;
            for (int i = 0; i < values.buckets(); i++) {
                long bound = values.upperBound(i);
                // Division gives the nearest double: 0.0003, where multiplying by 1e-9 gives 0.00030000000000000003.
                String le = bound == Long.MAX_VALUE ? "+Inf" : TextFormat.number(bound / unit);
                count += values.count(i);
                lines.append(line("_bucket", bucket + le + '"', count));
            }
            linesByLabels.put(key, lines + line("_sum", key, values.sum() / unit) + line("_count", key, count));
        }

        private String line(String suffix, String labels, Number value) {
            String braces = labels.isEmpty() ? "" : "{" + labels + "}";
            return name + suffix + braces + " " + format.apply(value) + "\n";
        }
    }

    /** Returns the family of this name, which the first call creates. */
    private Family family(String name, String help, String type) {
        return families.computeIfAbsent(name, absent -> new Family(name, help, type));
    }

    Family counters(String name, String help) {
        return family(name, help, "counter");
    }

    Family gauges(String name, String help) {
        return family(name, help, "gauge");
    }

    Family histograms(String name, String help) {
        return family(name, help, "histogram");
    }

    Family summaries(String name, String help) {
        return family(name, help, "summary");
    }

    public void counter(String name, String help, Number value, String... labels) {
        counters(name, help).add(value, labels);
    }

    public void gauge(String name, String help, Number value, String... labels) {
        gauges(name, help).add(value, labels);
    }

    void histogram(String name, String help, double unit, Distribution values, String... labels) {
        histograms(name, help).addHistogram(unit, values, labels);
    }

    /** One series for each value of {@code label}. */
    void counters(String name, String help, String label, Map<String, Long> values) {
        values.forEach((value, count) -> counter(name, help, count, label, value));
    }

    void gauges(String name, String help, String label, Map<String, Long> values) {
        values.forEach((value, count) -> gauge(name, help, count, label, value));
    }

    void histograms(String name, String help, double unit, String label, Map<String, Distribution> values) {
        values.forEach((value, distribution) -> histogram(name, help, unit, distribution, label, value));
    }

    public String text() {
        StringBuilder page = new StringBuilder(128 * 1024);
        for (Family family : families.values()) {
            if (!family.linesByLabels.isEmpty()) {
                page.append(family.head);
                family.linesByLabels.values().forEach(page::append);
            }
        }
        return page.toString();
    }
}
