package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.compare.probe.Scrape;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The row audit: puts at full speed, with and without {@code --audit-log}. It uses one member, where the client port
 * has its largest share. What cannot be switched off, such as the top clients, is measured against {@code --baseline}.
 */
public final class AuditRow {
    private static final double SECONDS = 5;
    private static final int ROUNDS = 7;
    private static final String PUTS = "puts a second";

    private AuditRow() {}

    private record Variant(String figure, Cluster cluster) {}

    public static void run(Trial trial) throws IOException, InterruptedException {
        Options options = trial.options();
        Path log = trial.file("audit.jsonl");
        List<Variant> variants = new ArrayList<>();
        Cluster audited = null;
        for (Product server : trial.locations().servers()) {
            variants.add(new Variant(PUTS, trial.startWithLargeQuota(server, 1)));
            if (server.isAkkad() && audited == null) {
                audited = trial.startWithLargeQuota(server.withFlag("--audit-log=" + log), 1);
                variants.add(new Variant(PUTS + " with an audit log", audited));
            }
        }
        Product baseline = trial.locations().baseline();
        if (baseline != null) {
            variants.add(new Variant(PUTS + " of the baseline", trial.startWithLargeQuota(baseline, 1)));
        }
        if (options.number("warmup-seconds") > 0) {
            for (Variant variant : variants) {
                puts(trial, variant.cluster(), options.number("warmup-seconds"));
            }
        }
        // In turn, because the differences are smaller than the machine's drift.
        for (int round = 0; round < options.count("rounds", ROUNDS); round++) {
            for (Variant variant : variants) {
                Report puts = puts(trial, variant.cluster(), options.number("seconds", SECONDS));
                trial.add(
                        "audit",
                        variant.cluster().product(),
                        1,
                        options.count("value-size") + " bytes",
                        List.of(Figure.throughput(variant.figure(), puts.perSecond())));
            }
        }
        if (audited != null) {
            checkComplete(audited, log);
        }
    }

    static Report puts(Trial trial, Cluster cluster, double seconds) throws IOException, InterruptedException {
        Options options = trial.options();
        // Rounds may be shorter than the time between two compactions, and then none would ever come.
        return trial.load(cluster, options.count("value-size"))
                .of("put", options.count("keys"))
                .compactEvery(Math.min(options.compactSeconds(), seconds / 2))
                .run(seconds, Probe.NONE)
                .report();
    }

    /** A log that drops lines is cheaper than one that is complete. */
    private static void checkComplete(Cluster audited, Path log) throws IOException {
        long dropped = (long) Scrape.value(audited.clientUrls().get(0), "akkad_audit_dropped_lines_total");
        if (dropped > 0) {
            throw new BenchException("the audit log has dropped " + dropped + " lines");
        }
        if (!Files.exists(log)) {
            throw new BenchException("there is no audit log at " + log);
        }
    }
}
