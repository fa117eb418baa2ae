package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import dev.akkad.ctl.bench.Probe;
import dev.akkad.ctl.bench.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The row audit: puts at full speed, with and without {@code --audit-log}. It uses one member, where the client port
 * has its largest share. What cannot be switched off, such as the top clients, is measured against {@code --baseline}.
 */
final class AuditRow {
    private static final double SECONDS = 5;
    private static final int ROUNDS = 7;
    private static final String PUTS = "puts a second";

    private AuditRow() {}

    private record Variant(String figure, Cluster cluster) {}

    static void measure(RowRun rowRun) throws IOException, InterruptedException {
        FeatureOptions options = rowRun.options();
        Path log = rowRun.file("audit.jsonl");
        List<Variant> variants = new ArrayList<>();
        Cluster audited = null;
        for (Product server : options.servers()) {
            variants.add(new Variant(PUTS, rowRun.start(server, 1)));
            if (server.isAkkad() && audited == null) {
                audited = rowRun.start(server.withFlag("--audit-log=" + log), 1);
                variants.add(new Variant(PUTS + " with an audit log", audited));
            }
        }
        Product baseline = options.baseline();
        if (baseline != null) {
            variants.add(new Variant(PUTS + " of the baseline", rowRun.start(baseline, 1)));
        }
        if (options.storage().warmupSeconds() > 0) {
            for (Variant variant : variants) {
                puts(rowRun, variant.cluster(), options.storage().warmupSeconds());
            }
        }
        // In turn, because the differences are smaller than the machine's drift.
        for (int round = 0; round < options.rounds(ROUNDS); round++) {
            for (Variant variant : variants) {
                Report puts = puts(rowRun, variant.cluster(), options.seconds(SECONDS));
                rowRun.add(
                        variant.cluster().product(),
                        1,
                        options.shortValue() + " bytes",
                        List.of(new Figure(variant.figure(), puts.perSecond())));
            }
        }
        if (audited != null) {
            checkComplete(audited, log);
        }
    }

    private static Report puts(RowRun rowRun, Cluster cluster, double seconds)
            throws IOException, InterruptedException {
        FeatureOptions options = rowRun.options();
        // Rounds may be shorter than the time between two compactions, and then none would ever come.
        return rowRun.load(cluster, options.shortValue())
                .of("put", options.keys())
                .compactEvery(Math.min(options.storage().compactSeconds(), seconds / 2))
                .run(seconds, Probe.NONE)
                .report();
    }

    /** A log that drops lines is cheaper than one that is complete. */
    private static void checkComplete(Cluster audited, Path log) throws IOException {
        long dropped = (long) MetricsPage.value(audited.clientUrls().get(0), "akkad_audit_dropped_lines_total");
        if (dropped > 0) {
            throw new BenchException("the audit log has dropped " + dropped + " lines");
        }
        if (!Files.exists(log)) {
            throw new BenchException("there is no audit log at " + log);
        }
    }
}
