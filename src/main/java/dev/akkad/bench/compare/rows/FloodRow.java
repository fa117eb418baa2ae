package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.LoadOptions;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.compare.load.BackgroundLoad;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.NamedClients;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.process.Tool;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The row flood: the latency of a steady client of one member, alone and while another client floods it. On akkad the
 * floods also come from a client with a limit, which must keep its lease meanwhile. etcd has no such limits.
 */
public final class FloodRow {
    private static final String STEADY = "steady";
    private static final String UNLIMITED = "unlimited";
    private static final String LIMITED = "limited";
    private static final String LIMITED_PUTS = "limited puts";
    private static final String LIMITS = "- {client: " + LIMITED + ", calls-per-second: 200, bytes-per-second: 5MiB}";

    private static final int KEYS = 3_000;
    private static final double RATE = 500;
    private static final double SECONDS = 5;
    private static final int ROUNDS = 7;
    /** Before each window, so that the flood has used up the burst that its limit allows. */
    private static final double LEAD_SECONDS = 2;
    /** After it, because the two loads do not start at the same instant. */
    private static final double TRAIL_SECONDS = 1;

    private static final int LEASE_SECONDS = 10;
    private static final Pattern GRANTED = Pattern.compile("lease (\\p{XDigit}+) granted");

    private final Trial trial;
    private final Options options;
    private final NamedClients clients;
    private final Cluster cluster;
    private final GoClients load;

    private FloodRow(Trial trial, NamedClients clients, Cluster cluster) throws IOException, InterruptedException {
        this.trial = trial;
        this.options = trial.options();
        this.clients = clients;
        this.cluster = cluster;
        this.load = trial.load(cluster, options.count("value-size"));
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        trial.forEachServer("flood", FloodRow::measureServer);
    }

    private static void measureServer(Trial trial, Product server) throws IOException, InterruptedException {
        NamedClients clients = new NamedClients(trial.file("tls"), List.of(STEADY, UNLIMITED, LIMITED));
        Product product = server.isAkkad()
                ? server.withFlag("--client-limits=" + Files.writeString(trial.file("limits.yaml"), LIMITS))
                : server;
        new FloodRow(trial, clients, trial.startWithLargeQuota(product, 1, clients.members(), null)).measure();
    }

    private void measure() throws IOException, InterruptedException {
        run(STEADY, "fill", 1).run(GoLoad.fillSecondsMax(options.count("keys", KEYS)) + 1, Probe.NONE);
        if (options.number("warmup-seconds") > 0) {
            run(STEADY, "mixed", 100).run(options.number("warmup-seconds"), Probe.NONE);
        }
        if (!cluster.product().isAkkad()) {
            rounds();
            return;
        }
        String said =
                asLimited("lease", "grant", Integer.toString(LEASE_SECONDS)).finish();
        Matcher granted = GRANTED.matcher(said);
        if (!granted.find()) {
            throw new BenchException("no lease was granted: " + said);
        }
        Tool renewal = asLimited("lease", "keep-alive", granted.group(1));
        renewal.awaitOutput("keepalived");
        rounds();
        renewal.checkRunning("the limited client has lost its lease");
        // The renewal may not have noticed yet. This fails if the lease is gone.
        asLimited("lease", "keep-alive", "--once", granted.group(1)).finish();
    }

    private void rounds() throws IOException, InterruptedException {
        for (int round = 0; round < options.count("rounds", ROUNDS); round++) {
            List<Figure> figures = new ArrayList<>();
            figures.add(steady("alone"));
            figures.add(beside("lists", run(UNLIMITED, "list", 50)));
            if (cluster.product().isAkkad()) {
                figures.add(beside("limited lists", run(LIMITED, "list", 50).mayBeRefused()));
                figures.add(beside(LIMITED_PUTS, run(LIMITED, "put", 300).mayBeRefused()));
            }
            trial.add("flood", cluster.product(), 1, Figure.text(options.number("rate", RATE)) + " calls/s", figures);
        }
    }

    private Figure beside(String what, GoClients.Run run) throws IOException, InterruptedException {
        try (BackgroundLoad flood =
                new BackgroundLoad(run, leadSeconds() + options.number("seconds", SECONDS) + TRAIL_SECONDS)) {
            Figure figure = steady("beside a flood of " + what);
            Report report = flood.report();
            if (report.count() == 0) {
                throw new BenchException("no call of the flood of " + what + " has succeeded");
            }
            // So many puts exceed the limit on any machine, while a few slow lists may only be delayed.
            if (what.equals(LIMITED_PUTS) && report.errorCount() == 0) {
                throw new BenchException("no put of the limited client was refused, so its limit did not apply");
            }
            return figure;
        }
    }

    private Figure steady(String when) throws IOException, InterruptedException {
        Report report = run(STEADY, "mixed", 50)
                .with("rate", options.number("rate", RATE))
                .warmUp(leadSeconds())
                .run(options.number("seconds", SECONDS), Probe.NONE)
                .report();
        return Figure.cost("99th percentile " + when + ", ms", report.latency().p99());
    }

    private double leadSeconds() {
        return Math.min(LEAD_SECONDS, options.number("warmup-seconds"));
    }

    private GoClients.Run run(String client, String workload, int inFlight) {
        GoClients.Run run = load.of(workload, options.count("keys", KEYS))
                .with("clients", inFlight)
                .with("connections", LoadOptions.connectionsFor(inFlight));
        clients.flags(client).forEach(run::with);
        return run;
    }

    private Tool asLimited(String... command) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(
                List.of("--endpoints=" + cluster.clientUrls().get(0), "--dial-timeout=60s", "--command-timeout=60s"));
        clients.flags(LIMITED).forEach((flag, file) -> arguments.add("--" + flag + "=" + file));
        arguments.addAll(List.of(command));
        return trial.tool(trial.program("akkadctl"), "", arguments);
    }
}
