package dev.akkad.bench.compare.report;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/** How the values of all rounds become one. */
public enum Statistic {
    MEDIAN,
    MAXIMUM,
    SUM;

    /** Of no values, only the sum is a number. */
    public double of(double... values) {
        DoubleStream sorted = Arrays.stream(values).sorted();
        return switch (this) {
            case MEDIAN ->
                sorted.skip((values.length - 1) / 2)
                        .limit(2 - values.length % 2)
                        .average()
                        .orElse(Double.NaN);
            case MAXIMUM -> sorted.max().orElse(Double.NaN);
            case SUM -> sorted.sum();
        };
    }
}
