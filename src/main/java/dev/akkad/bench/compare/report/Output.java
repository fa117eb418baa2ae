package dev.akkad.bench.compare.report;

import dev.akkad.bench.Report;
import dev.akkad.bench.ReportText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Where all rows report: each round goes to the progress lines at once, and into the table and the chart. */
public final class Output {
    private final Table table;
    private final PrintWriter err;
    private final @Nullable Path chart;
    private final long beginNanos = System.nanoTime();
    private boolean failed;

    public Output(PrintWriter out, PrintWriter err, @Nullable Path chart) {
        this.table = new Table(out);
        this.err = err;
        this.chart = chart;
    }

    public Table table() {
        return table;
    }

    /** @param step such as {@code round 2}, for the progress line; may be empty */
    public void add(String title, String step, String column, List<Figure> figures) {
        table.add(title, column, figures);
        StringJoiner values = new StringJoiner("; ").setEmptyValue("done");
        figures.forEach(figure -> values.add(figure.name() + " " + Figure.text(figure.value())));
        progress(title + (step.isEmpty() ? "" : ", " + step) + ", " + column + ": " + values);
        drawChart();
    }

    /** Ends a row. */
    public void flush() {
        table.flush();
        drawChart();
    }

    /** After every round, so that an interrupted comparison leaves a chart of what it has measured. */
    private void drawChart() {
        if (chart == null || table.lines().isEmpty()) {
            return;
        }
        try {
            Files.writeString(chart, Chart.svg(table.lines()));
        } catch (IOException e) {
            fail("cannot write the chart: " + e.getMessage());
        }
    }

    public void progress(String text) {
        long seconds = (System.nanoTime() - beginNanos) / 1_000_000_000;
        err.printf(Locale.ROOT, "%d:%02d %s%n", seconds / 60, seconds % 60, text)
                .flush();
    }

    public void failOnErrors(Report report) {
        if (report.errorCount() > 0) {
            fail(ReportText.plain(report).stripTrailing());
        }
    }

    public void fail(String text) {
        failed = true;
        progress("FAILED: " + text);
    }

    public boolean hasFailed() {
        return failed;
    }
}
