package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import dev.akkad.ctl.bench.KeySpace;
import dev.akkad.ctl.bench.LoadRun;
import dev.akkad.ctl.bench.LoadSettings;
import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Probe;
import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Measures rows for one product: a new cluster, warm-up, load, figures. */
final class Comparison {
    private static final Row WARMUP_ROW = new Row(Row.Kind.PUT, 100);
    /** The warm-up with a row's own load, as a share of the common warm-up. */
    private static final double OWN_WARMUP_SHARE = 1.0 / 3;

    private final LoadGenerator generator;
    private final Path directory;
    private final KeySpace space;
    private final int valueLength;
    private final double warmupSeconds;
    private final double seconds;
    private final boolean spread;
    private final @Nullable Path h2load;

    /**
     * @param spread whether to connect to all members instead of only the leader
     * @param h2load the path of h2load; null if it was not given
     */
    Comparison(
            LoadGenerator generator,
            Path directory,
            KeySpace space,
            int valueLength,
            double warmupSeconds,
            double seconds,
            boolean spread,
            @Nullable Path h2load) {
        this.generator = generator;
        this.directory = directory;
        this.space = space;
        this.valueLength = valueLength;
        this.warmupSeconds = warmupSeconds;
        this.seconds = seconds;
        this.spread = spread;
        this.h2load = h2load;
    }

    /** Receives what was measured, or why it could not be. */
    interface Results {
        void measured(Row row, Measurement measurement) throws IOException;

        void failed(Row row, BenchException cause);
    }

    /** Measures the rows one after the other on one cluster, which is warmed up once. */
    void measure(Product product, int members, List<Row> rows, Results results)
            throws IOException, InterruptedException {
        Path own = directory.resolve(product.name() + "-" + rows.get(0).name() + "-" + members);
        Cluster cluster;
        try {
            cluster = Cluster.start(product, members, own);
        } catch (BenchException e) {
            rows.forEach(row -> results.failed(row, e));
            return;
        }
        try {
            boolean warm = false;
            for (Row row : rows) {
                try {
                    results.measured(row, measure(cluster, own, row, warm));
                } catch (BenchException e) {
                    results.failed(row, e);
                }
                warm = true;
            }
        } finally {
            cluster.remove();
        }
    }

    private Measurement measure(Cluster cluster, Path own, Row row, boolean warm)
            throws IOException, InterruptedException {
        List<Target> endpoints = cluster.endpoints();
        Target leader = Members.leader(endpoints);
        List<Target> targets = spread ? endpoints : List.of(leader);
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        if (!warm && !row.restarts()) {
            warmUp(targets);
        }
        Report report = switch (row.kind()) {
            case RESTART -> fill(targets, row, probe);
            case H2LOAD -> byH2load(leader, row, probe, own);
            default -> load(targets, row, probe);
        };
        if (row.restarts()) {
            cluster.restart();
        }
        return measurement(report, probe, endpoints.indexOf(leader), cluster);
    }

    private void warmUp(List<Target> targets) throws IOException, InterruptedException {
        if (warmupSeconds > 0) {
            generator.run(new LoadGenerator.Job(targets, WARMUP_ROW, false, 0, warmupSeconds), Probe.NONE);
        }
    }

    private Report load(List<Target> targets, Row row, Probe probe) throws IOException, InterruptedException {
        double warmup = warmupSeconds * OWN_WARMUP_SHARE;
        return generator.run(new LoadGenerator.Job(targets, row, row.needsKeys(), warmup, seconds), probe);
    }

    /** Puts every key once, as fast as possible. */
    private Report fill(List<Target> targets, Row row, Probe probe) throws BenchException, InterruptedException {
        try (LoadRun run =
                LoadRun.connect(new LoadSettings(targets, row.clients(), row.connections(), 1, row.number(), 0, 0))) {
            return run.run(row.workload(space, valueLength, targets.get(0)), probe);
        }
    }

    private Report byH2load(Target leader, Row row, Probe probe, Path own) throws IOException, InterruptedException {
        if (h2load == null) {
            throw new BenchException("the row " + row.name() + " needs --h2load");
        }
        return new H2load(h2load, own).run(leader, row, space, valueLength, seconds, probe);
    }

    private static Measurement measurement(Report report, ProcessorProbe probe, int leader, Cluster cluster)
            throws IOException {
        double micros = report.count() == 0 ? 0 : 1e6 / report.count();
        int followers = cluster.pids().size() - 1;
        return new Measurement(
                report,
                probe.seconds(leader) * micros,
                followers == 0 ? 0 : (probe.sum() - probe.seconds(leader)) * micros / followers,
                cluster.residentMebibytes(),
                cluster.readySeconds());
    }
}
