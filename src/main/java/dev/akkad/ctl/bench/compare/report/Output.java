package dev.akkad.ctl.bench.compare.report;

import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.ReportText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Where all rows report: each round goes to the progress lines at once, and into the table. */
public final class Output {
    private final Table table;
    private final PrintWriter err;
    private final long beginNanos = System.nanoTime();
    private boolean failed;

    public Output(PrintWriter out, PrintWriter err) {
        this.table = new Table(out);
        this.err = err;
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
    }

    public void progress(String text) {
        long seconds = (System.nanoTime() - beginNanos) / 1_000_000_000;
        err.printf(Locale.ROOT, "%d:%02d %s%n", seconds / 60, seconds % 60, text).flush();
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
