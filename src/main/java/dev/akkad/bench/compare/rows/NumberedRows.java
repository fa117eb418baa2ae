package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.LoadRun;
import dev.akkad.bench.LoadSettings;
import dev.akkad.bench.Members;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.Target;
import dev.akkad.bench.compare.load.Load;
import dev.akkad.bench.compare.load.LoadGenerator;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.report.Output;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The rows such as put1000. Each measurement gets a new cluster; with {@code --together}, each round does. */
public final class NumberedRows {
    private static final Load WARMUP = new Load(Load.Kind.PUT, 100);

    /** The warm-up with a row's own load, as a share of the common warm-up. */
    private static final double OWN_WARMUP_SHARE = 1.0 / 3;

    private final Options options;
    private final Output output;
    private final LoadGenerator generator;
    private final KeptMeasurements.Conditions conditions;
    private final KeptMeasurements kept;
    private final NumberedTable table;

    private NumberedRows(Trial trial) throws IOException, InterruptedException {
        options = trial.options();
        output = trial.output();
        generator = trial.generator();
        conditions = new KeptMeasurements.Conditions(
                options.count("keys"),
                options.count("key-size"),
                options.count("value-size"),
                options.number("warmup-seconds"),
                options.number("seconds"),
                options.flags().isSet("spread"),
                options.flags().isSet("together"),
                options.goLoad(),
                options.number("compact-seconds"));
        table = new NumberedTable(
                trial.locations().servers().stream().map(Product::name).toList(), options.goLoad());
        kept = KeptMeasurements.open(options.path("keep"), conditions);
        if (kept.hasErrors()) {
            output.fail("calls have failed in the measurements of --keep");
        }
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        NumberedRows rows = new NumberedRows(trial);
        List<Load> loads = trial.options().rows().stream().map(Load::parse).toList();
        try {
            for (int members : trial.options().sizes()) {
                rows.addKept(trial.locations().servers(), members, loads);
                for (List<Load> shared : rows.byCluster(loads)) {
                    rows.rounds(trial, members, shared);
                }
            }
        } finally {
            trial.output().table().flushAs(rows.table.summary() + "\n" + rows.table.markdown());
        }
    }

    private void addKept(List<Product> servers, int members, List<Load> loads) {
        for (Load load : loads) {
            String title = title(members, load);
            table.reserve(title);
            output.table().reserve(title);
            for (Product server : servers) {
                for (Measurement earlier : kept.of(title, server.name())) {
                    table.add(title, server.name(), earlier);
                    output.table().add(title, server.name(), table.figures(earlier));
                }
            }
        }
    }

    private List<List<Load>> byCluster(List<Load> loads) {
        List<Load> shared = loads.stream()
                .filter(load -> conditions.together() && !load.restarts())
                .toList();
        List<List<Load>> clusters = new ArrayList<>(List.of(shared));
        loads.stream().filter(load -> !shared.contains(load)).forEach(load -> clusters.add(List.of(load)));
        return clusters;
    }

    /** Measures the rounds that are not kept already. */
    private void rounds(Trial trial, int members, List<Load> shared) throws IOException, InterruptedException {
        String names = shared.stream().map(Load::name).collect(Collectors.joining(", "));
        for (int number = 1; number <= options.count("rounds"); number++) {
            int round = number;
            trial.forEachServer(names + ", round " + round, (inner, server) -> {
                List<Load> missing = shared.stream()
                        .filter(load ->
                                kept.of(title(members, load), server.name()).size() < round)
                        .toList();
                if (!missing.isEmpty()) {
                    round(inner, "round " + round, inner.start(server, members), missing);
                }
            });
        }
    }

    private void round(Trial trial, String step, Cluster cluster, List<Load> loads)
            throws IOException, InterruptedException {
        String server = cluster.product().name();
        for (Load load : loads) {
            String title = title(cluster.pids().size(), load);
            trial.attempt(title + ", " + step + ", " + server, () -> {
                Measurement measurement = measure(cluster, load, load.equals(loads.get(0)));
                table.add(title, server, measurement);
                output.add(title, step, server, table.figures(measurement));
                kept.add(title, server, measurement);
            });
        }
    }

    private static String title(int members, Load load) {
        return Cluster.title(members) + ", " + load.title();
    }

    private Measurement measure(Cluster cluster, Load load, boolean cold) throws IOException, InterruptedException {
        List<Target> endpoints = cluster.endpoints();
        Target leader = Members.leader(endpoints);
        List<Target> targets = conditions.spread() ? endpoints : List.of(leader);
        ProcessorProbe probe = new ProcessorProbe(cluster.pids());
        double warmup = conditions.warmupSeconds();
        if (cold && !load.restarts() && warmup > 0) {
            output.failOnErrors(generator.run(new LoadGenerator.Job(targets, WARMUP, false, 0, warmup), Probe.NONE));
        }
        LoadGenerator.Job job =
                new LoadGenerator.Job(targets, load, load.needsKeys(), warmup * OWN_WARMUP_SHARE, conditions.seconds());
        Report report = load.restarts() ? fill(targets, load, probe) : generator.run(job, probe);
        output.failOnErrors(report);
        if (load.restarts()) {
            cluster.restart();
        }
        return Measurement.of(report, probe, endpoints.indexOf(leader), cluster);
    }

    /** Puts every key once, as fast as possible. */
    private Report fill(List<Target> targets, Load load, Probe probe) throws BenchException, InterruptedException {
        try (LoadRun run = LoadRun.connect(
                new LoadSettings(targets, load.clients(), load.connections(), 1, load.number(), 0, 0))) {
            return run.run(load.workload(options.space(), conditions.valueSize(), targets.get(0)), probe);
        }
    }
}
