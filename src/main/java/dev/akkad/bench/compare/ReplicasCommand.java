package dev.akkad.bench.compare;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.KeySpace;
import dev.akkad.bench.LoadRun;
import dev.akkad.bench.LoadSettings;
import dev.akkad.bench.Members;
import dev.akkad.bench.Report;
import dev.akkad.bench.ReportText;
import dev.akkad.bench.Target;
import dev.akkad.bench.UnaryLoad;
import dev.akkad.bench.WatchLoad;
import dev.akkad.bench.Workload;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.trial.Locations;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Invocation;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code replicas}: the leader's processor time under the same puts, with and without watchers on replicas. */
public final class ReplicasCommand {
    private static final KeySpace KEYS = new KeySpace(1000, 32);
    private static final int CONNECTIONS = 100;
    /** Puts in flight, so that a slow event does not delay the next put. */
    private static final int CLIENTS = 20;

    private static final double LATE_SHARE = 1.1;

    public static final Command<Invocation> COMMAND = Command.<Invocation>of(
                    "replicas",
                    "",
                    "Start akkad with replicas, and compare the leader's CPU time with and without watchers on them",
                    call -> new ReplicasCommand(call).run(),
                    Flag.integer("members", 3, "voters"),
                    Flag.integer("replicas", 2, "replicas, which take the puts and the watchers"),
                    Flag.integer("watchers", 10000, "watchers, each of all keys"),
                    Flag.fraction("rate", "10", "puts a second"),
                    Flag.integer("value-size", 256, "length of a value"),
                    Flag.integer("rounds", 4, "measurements with watchers, and as many without"),
                    Flag.fraction("seconds", "15", "length of one measurement"),
                    Flag.fraction("warmup-seconds", "5", "load before each measurement"),
                    Flag.text("akkad", "", "the akkad program (default: this checkout's)"),
                    Flag.text("dir", "", "where the members' directories are made and removed (default: target/bench)"))
            .examples("bench replicas", "10,000 watchers on two replicas: about three minutes");

    private final Invocation call;
    private final Values flags;
    private final List<Target> replicas = new ArrayList<>();

    private ReplicasCommand(Invocation call) {
        this.call = call;
        this.flags = call.flags();
    }

    private void run() throws IOException, InterruptedException {
        checkFlags();
        Locations locations = new Locations(flags, call.err()::println);
        Path program = locations.akkad().program();
        List<String> memberFlags =
                List.of("--max-learners=" + flags.count("replicas"), "--strict-reconfig-check=false");
        Cluster cluster = Cluster.start(
                new Product("akkad", program, memberFlags, "", List.of()),
                flags.count("members"),
                locations.createDirectory());
        try {
            while (replicas.size() < flags.count("replicas")) {
                replicas.add(cluster.addReplica());
            }
            compare(cluster);
        } finally {
            cluster.discard();
        }
    }

    /** Before any member starts. */
    private void checkFlags() {
        List.of("members", "replicas", "rounds")
                .forEach(name -> LoadSettings.atLeast("--" + name, flags.count(name), 1));
        LoadSettings.checkRate("--rate", flags.fraction("rate"));
        var unusedSettings = settings();
        var unusedLoad = watchedPuts();
    }

    private void compare(Cluster cluster) throws IOException, InterruptedException {
        measure(cluster, "warm-up", puts());
        double without = 0;
        double with = 0;
        // In the order ABBA, because the leader gets cheaper as its code is compiled.
        for (int i = 0; i < 2 * flags.count("rounds"); i++) {
            if (i % 4 == 1 || i % 4 == 2) {
                with += measure(cluster, flags.count("watchers") + " watchers", watchedPuts());
            } else {
                without += measure(cluster, "no watchers", puts());
            }
        }
        call.out()
                .printf(
                        Locale.ROOT,
                        "the leader's CPU time with watchers is %.2f times that without%n",
                        with / without);
    }

    /** @return the leader's processor time, in milliseconds a second */
    private double measure(Cluster cluster, String title, Workload load) throws IOException, InterruptedException {
        Target leader = Members.leader(cluster.endpoints());
        long term = Members.status(leader).getRaftTerm();
        long pid = cluster.pids().get(cluster.endpoints().indexOf(leader));
        ProcessorProbe usage = new ProcessorProbe(List.of(pid));
        Report report;
        try (LoadRun run = LoadRun.connect(settings())) {
            report = run.run(load, usage);
        }
        if (report.errorCount() > 0 || report.count() == 0) {
            throw new BenchException("the cluster does not keep up with --rate: " + ReportText.plain(report));
        }
        if (Members.status(leader).getRaftTerm() != term) {
            throw new BenchException("the leader changed during a measurement");
        }
        double millis = 1000 * usage.sum() / flags.fraction("seconds");
        call.out()
                .printf(
                        Locale.ROOT,
                        "%-16s leader %6.1f ms/s, %.0f %s/s, p99 %.0f ms%n",
                        title,
                        millis,
                        report.perSecond(),
                        report.unit(),
                        report.latency().p99())
                .flush();
        if (report.seconds() > LATE_SHARE * flags.fraction("seconds")) {
            call.out().println("  the load fell behind, which lowers this figure: try a lower --rate");
        }
        return millis;
    }

    private LoadSettings settings() {
        return new LoadSettings(
                replicas,
                CLIENTS,
                CONNECTIONS,
                1,
                0,
                flags.fraction("warmup-seconds"),
                flags.fraction("seconds"),
                flags.fraction("rate"));
    }

    private Workload puts() {
        return UnaryLoad.put(KEYS, flags.count("value-size"));
    }

    private Workload watchedPuts() {
        return new WatchLoad(KEYS, flags.count("value-size"), flags.count("watchers"), true);
    }
}
