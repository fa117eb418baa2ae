package dev.akkad.bench.compare.report;

import java.util.Locale;

/** One figure over all rounds, in both columns: a line of the table, and a pair of bars in the chart. */
public record Line(String title, String figure, Figure.Better better, Columns columns, double first, double second) {
    public record Columns(String first, String second) {
        static final Columns SERVERS = new Columns("akkad", "etcd");

        /** For sizes that etcd does not reach. */
        public static final Columns REFERENCE = new Columns("measured", "reference");
    }

    String ratio() {
        return first >= 0 && second > 0 ? String.format(Locale.ROOT, "%.2f", first / second) : "-";
    }
}
