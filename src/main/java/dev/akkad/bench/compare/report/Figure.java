package dev.akkad.bench.compare.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/**
 * One measured value.
 *
 * @param name what it is, with its unit, as in {@code slowest put, ms} or {@code puts a second}
 * @param value not a number if it could not be measured
 */
public record Figure(String name, double value, Better better, Statistic statistic) {
    public static final String PROCESSOR = "processor time, ms/s";
    public static final String MEMORY = "memory of a member, MiB";

    public enum Better {
        MORE,
        LESS,
        NEITHER
    }

    /** Time, memory, or anything else of which less is better. */
    public static Figure cost(String name, double value) {
        return new Figure(name, value, Better.LESS, Statistic.MEDIAN);
    }

    public static Figure throughput(String name, double value) {
        return new Figure(name, value, Better.MORE, Statistic.MEDIAN);
    }

    /** Describes the conditions of a measurement, and does not rank the servers. */
    public static Figure neutral(String name, double value) {
        return new Figure(name, value, Better.NEITHER, Statistic.MEDIAN);
    }

    public static Figure errors(long count) {
        return new Figure("errors, in all rounds", (double) count, Better.LESS, Statistic.SUM);
    }

    public Figure prefixed(String prefix) {
        return new Figure(prefix + name, value, better, statistic);
    }

    /** Three digits, but a large number whole, and a dash for what was not measured. */
    public static String text(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        return value >= 100
                ? String.format(Locale.ROOT, "%.0f", value)
                : BigDecimal.valueOf(value)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
