package dev.akkad.bench.compare.load;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.KeySpace;
import dev.akkad.bench.LoadOptions;
import dev.akkad.bench.Members;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.ReportText;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.report.Output;
import dev.akkad.machine.wire.GrpcCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The Go load as the rows without a number use it: 300 clients of one cluster's leader, and values of one size. */
public final class GoClients {
    private static final int CLIENTS = 300;
    private static final int BATCH_BYTES = 100_000;
    /** The default of {@code --max-txn-ops}. */
    private static final int BATCH_KEYS_MAX = 128;
    /**
     * Twice etcd's {@code --snapshot-count}. A start replays the entries since the last snapshot, which must not be
     * a fill's large transactions.
     */
    private static final int LAST_SINGLE_PUTS = 20_000;

    private static final double MAINTENANCE_SECONDS_MAX = 600;

    private final Path program;
    private final Cluster cluster;
    private final int keyLength;
    private final int valueLength;
    private final Output output;

    public GoClients(Path program, Cluster cluster, KeySpace space, int valueLength, Output output) {
        this.program = program;
        this.cluster = cluster;
        this.keyLength = space.keyLength();
        this.valueLength = valueLength;
        this.output = output;
    }

    /** A run on the first {@code keys} keys, in a closed loop unless a rate is set. */
    public Run of(String workload, int keys) {
        return of(workload).with("keys", keys);
    }

    public Run of(String workload) {
        return new Run().with("workload", workload);
    }

    /** Puts the keys from {@code from} to before {@code to}, in transactions. */
    public void fill(int from, int to) throws IOException, InterruptedException {
        fill(from, to, Math.max(1, Math.min(BATCH_KEYS_MAX, BATCH_BYTES / (keyLength + valueLength))));
    }

    /** Like {@link #fill}, but leaves a log as single puts do. */
    public void fillBeforeStart(int from, int to) throws IOException, InterruptedException {
        int single = Math.max(from, to - LAST_SINGLE_PUTS);
        fill(from, single);
        fill(single, to, 1);
    }

    private void fill(int from, int to, int batch) throws IOException, InterruptedException {
        if (from < to) {
            of("fill", to - from)
                    .with("first-key", from)
                    .with("batch", batch)
                    .run(GoLoad.fillSecondsMax(to - from), Probe.NONE);
        }
    }

    /** The command line of one run. */
    public final class Run {
        private final List<String> flags = new ArrayList<>();
        private double warmupSeconds;
        private boolean mayBeRefused;

        /** Sets a flag of {@code src/test/go/load}. */
        public Run with(String flag, Object value) {
            flags.add("--" + flag + "=" + value);
            return this;
        }

        /** With one connection to each of these members, in place of those to the leader. */
        public Run at(List<Integer> members) {
            return with("connections", members.size())
                    .with(
                            "endpoints",
                            members.stream().map(cluster.clientUrls()::get).collect(Collectors.joining(",")));
        }

        public Run warmUp(double seconds) {
            warmupSeconds = seconds;
            return with("warmup", GoLoad.duration(seconds));
        }

        public Run compactEvery(double seconds) {
            return with("compact-every", GoLoad.duration(seconds));
        }

        /** For a client with a limit: a call that is refused as one too many is then no failure. */
        public Run mayBeRefused() {
            mayBeRefused = true;
            return this;
        }

        /** Measures for as long as a {@code compaction} or a {@code defragmentation} takes. */
        public Report during(String maintenance) throws IOException, InterruptedException {
            return with("during", maintenance)
                    .run(MAINTENANCE_SECONDS_MAX, Probe.NONE)
                    .report();
        }

        /** A failed call fails the comparison, but the trial goes on. */
        public GoLoad.Outcome run(double seconds, Probe probe) throws IOException, InterruptedException {
            GoLoad.Outcome outcome = execute(seconds, probe);
            if (!(mayBeRefused
                    && outcome.report().errors().keySet().equals(Set.of(GrpcCode.RESOURCE_EXHAUSTED.number())))) {
                output.failOnErrors(outcome.report());
            }
            return outcome;
        }

        /** A failed call ends the trial. */
        public GoLoad.Outcome runWithoutErrors(double seconds, Probe probe) throws IOException, InterruptedException {
            GoLoad.Outcome outcome = execute(seconds, probe);
            if (outcome.report().errorCount() > 0) {
                throw new BenchException(ReportText.plain(outcome.report()).stripTrailing());
            }
            return outcome;
        }

        private GoLoad.Outcome execute(double seconds, Probe probe) throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(List.of(
                    program.toString(),
                    "--endpoints=" + Members.leader(cluster.endpoints()),
                    "--clients=" + CLIENTS,
                    "--connections=" + LoadOptions.connectionsFor(CLIENTS),
                    "--key-size=" + keyLength,
                    "--value-size=" + valueLength,
                    "--duration=" + GoLoad.duration(seconds)));
            command.addAll(flags);
            return GoLoad.run(command, warmupSeconds + seconds, probe);
        }
    }
}
