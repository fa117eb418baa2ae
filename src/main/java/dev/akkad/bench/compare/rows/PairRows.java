package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.compare.probe.Scrape;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The rows of two members with a witness: what it costs, and for how long writes pause when a member fails. */
public final class PairRows {
    private static final int MEMBERS = 2;
    private static final double PUT_SECONDS = 5;
    private static final int PUT_ROUNDS = 7;
    private static final Duration WITNESS_DELAY = Duration.ofMillis(200);

    /** Longer than a takeover, or the thaw would end the pause. */
    private static final long FREEZE_SECONDS = 8;

    /** A member that keeps failing waits up to a minute for its promotion. */
    private static final long HEALTHY_SECONDS_MAX = 180;

    private PairRows() {}

    public static void puts(Trial trial) throws IOException, InterruptedException {
        Options options = trial.options();
        Cluster plain = trial.startWithLargeQuota(trial.locations().akkad(), MEMBERS);
        Cluster pair = startOnDirectory(trial);
        awaitHealthy(pair);
        if (options.number("warmup-seconds") > 0) {
            AuditRow.puts(trial, plain, options.number("warmup-seconds"));
            AuditRow.puts(trial, pair, options.number("warmup-seconds"));
        }
        // In turn, because the difference is smaller than the machine's drift.
        for (int round = 0; round < options.count("rounds", PUT_ROUNDS); round++) {
            addPuts(trial, plain, "puts a second");
            addPuts(trial, pair, "puts a second with a witness");
        }
        if (hasClaim(trial)) {
            throw new BenchException("a member has taken over, so some puts were not replicated");
        }
    }

    private static void addPuts(Trial trial, Cluster cluster, String figure) throws IOException, InterruptedException {
        double rate = AuditRow.puts(trial, cluster, trial.options().number("seconds", PUT_SECONDS))
                .perSecond();
        trial.add(
                "pair-puts",
                cluster.product(),
                MEMBERS,
                trial.options().count("value-size") + " bytes",
                List.of(Figure.throughput(figure, rate)));
    }

    private static boolean hasClaim(Trial trial) throws IOException {
        for (File folder : Objects.requireNonNull(trial.file("witness").toFile().listFiles())) {
            try (Stream<Path> objects = Files.list(folder.toPath())) {
                if (objects.anyMatch(object -> object.getFileName().toString().matches("\\d+"))) {
                    return true;
                }
            }
        }
        return false;
    }

    public static void incidents(Trial trial) throws IOException, InterruptedException {
        measureIncidents(trial, "pair-incidents", startOnDirectory(trial));
    }

    public static void slowWitness(Trial trial) throws IOException, InterruptedException {
        try (SlowBucket bucket = new SlowBucket(WITNESS_DELAY)) {
            measureIncidents(trial, "pair-slow-witness", start(trial, bucket.settings(trial.file("keys"))));
        }
    }

    private static void measureIncidents(Trial trial, String row, Cluster pair)
            throws IOException, InterruptedException {
        for (IncidentRows.Incident incident : IncidentRows.all()) {
            new Rounds(trial, row, incident.title() + ": ", cluster -> {
                        awaitHealthy(cluster);
                        return IncidentRows.measure(trial, cluster, incident, FREEZE_SECONDS);
                    })
                    .on(List.of(pair));
        }
    }

    private static Cluster startOnDirectory(Trial trial) throws IOException, InterruptedException {
        Files.createDirectory(trial.file("witness"));
        return start(trial, "target: witness");
    }

    private static Cluster start(Trial trial, String witness) throws IOException, InterruptedException {
        Path file = Files.writeString(trial.file("witness.yml"), witness);
        return trial.startWithLargeQuota(trial.locations().akkad().withFlag("--witness-file=" + file), MEMBERS);
    }

    private static void awaitHealthy(Cluster pair) throws IOException, InterruptedException {
        for (String url : pair.clientUrls()) {
            int seconds = 0;
            do {
                if (seconds++ == HEALTHY_SECONDS_MAX) {
                    throw new BenchException("the pair does not become healthy");
                }
                TimeUnit.SECONDS.sleep(1);
            } while (Scrape.value(url, "akkad_pair_state", "state=\"healthy\"") != 1);
        }
    }
}
