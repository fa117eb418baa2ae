package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.ReportText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.function.Consumer;

/** Prints the storage rows as they become known, and remembers whether anything failed. */
final class StorageOutput {
    private static final String NONE = "-";

    private final PrintWriter out;
    private final Consumer<String> progress;
    private final long beginNanos = System.nanoTime();
    private boolean hasTable;
    private boolean failed;

    /** Work on a cluster. */
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    StorageOutput(PrintWriter out, Consumer<String> progress) {
        this.out = out;
        this.progress = progress;
    }

    void beginTable(String first, String second) {
        if (hasTable) {
            out.println();
        }
        hasTable = true;
        out.println("| row | figure | " + first + " | " + second + " | ratio |");
        out.println("|---|---|--:|--:|--:|");
        out.flush();
    }

    /** A value that is not a number was not measured. */
    void line(String title, String figure, double first, double second) {
        String ratio = first >= 0 && second > 0 ? String.format(Locale.ROOT, "%.2f", first / second) : NONE;
        out.println("| " + String.join(" | ", title, figure, text(first), text(second), ratio) + " |");
        out.flush();
    }

    static String text(double value) {
        return Double.isFinite(value) ? Figure.text(value) : NONE;
    }

    void progress(String text) {
        long seconds = (System.nanoTime() - beginNanos) / 1_000_000_000;
        progress.accept(String.format(Locale.ROOT, "%d:%02d %s", seconds / 60, seconds % 60, text));
    }

    void failedCalls(Report report) {
        if (report.errorCount() > 0) {
            fail(ReportText.plain(report).stripTrailing());
        }
    }

    /** Runs a step, and reports its failure so that the next one can run. Returns whether it succeeded. */
    boolean attempt(Cluster cluster, String title, Step step) throws IOException, InterruptedException {
        try {
            step.run();
            return true;
        } catch (IOException | UncheckedIOException e) {
            Cleanup.checkNotExiting();
            fail(title + ", " + cluster.product().name() + ": " + e.getMessage());
            cluster.ended().forEach(this::progress);
            return false;
        }
    }

    void fail(String text) {
        failed = true;
        progress("FAILED: " + text);
    }

    boolean hasFailed() {
        return failed;
    }
}
