package dev.akkad.bench.compare.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.bench.BenchException;
import dev.akkad.bench.KeySpace;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.Target;
import dev.akkad.bench.compare.process.Cleanup;
import dev.akkad.tools.load.ErrorCount;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs loads through etcd's own Go client, each in a process of {@code src/test/go/load}. */
public final class GoLoad implements LoadGenerator {
    /** What is measured when {@code --rows} is not given. */
    public static final String DEFAULT_ROWS = "put1,put100,put1000,range1,range100,range1000,watch1000";

    /** Beyond a job's own length: for connecting, and for calls that run into the program's time-out. */
    private static final long GRACE_SECONDS = 120;

    private static final double FILLED_KEYS_PER_SECOND_MIN = 50;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path program;
    private final KeySpace space;
    private final int valueLength;
    private final double compactSeconds;

    /** @param compactSeconds how often to compact the store; 0 for never */
    public GoLoad(Path program, KeySpace space, int valueLength, double compactSeconds) {
        this.program = program;
        this.space = space;
        this.valueLength = valueLength;
        this.compactSeconds = compactSeconds;
    }

    /**
     * @param compactions those of the measured window
     * @param figures what only this workload measures
     */
    public record Outcome(Report report, long compactions, JsonNode figures) {
        public double figure(String name) throws BenchException {
            if (!figures.has(name)) {
                throw new BenchException("the Go load does not report " + name);
            }
            return figures.get(name).asDouble();
        }
    }

    @Override
    public Report run(Job job, Probe probe) throws IOException, InterruptedException {
        double seconds = job.warmupSeconds() + job.seconds() + (job.fills() ? fillSecondsMax(space.keys()) : 0);
        return run(command(job), seconds, probe).report();
    }

    public static double fillSecondsMax(int keys) {
        return keys / FILLED_KEYS_PER_SECOND_MIN;
    }

    /** @param seconds the longest that the command should take */
    public static Outcome run(List<String> command, double seconds, Probe probe)
            throws IOException, InterruptedException {
        Process process = Cleanup.start(new ProcessBuilder(command).redirectErrorStream(true));
        long limit = (long) seconds + GRACE_SECONDS;
        CompletableFuture<Process> ended = process.onExit().orTimeout(limit, TimeUnit.SECONDS);
        // Killing a late process ends the read below. Unlike the process itself, its handle leaves the output open.
        var unused = ended.whenComplete((exited, late) -> process.toHandle().destroyForcibly());
        try (BufferedReader output = process.inputReader(UTF_8)) {
            return read(output, probe);
        } catch (BenchException e) {
            throw ended.isCompletedExceptionally() ? new BenchException("the Go load does not end", e) : e;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private List<String> command(Job job) {
        Load load = job.load();
        boolean oneKey = load.kind() == Load.Kind.WATCH;
        boolean manyKeys = load.kind() == Load.Kind.WATCHKEYS;
        return List.of(
                program.toString(),
                "--workload=" + (manyKeys ? Load.Kind.WATCH : load.kind()).word(),
                "--endpoints=" + job.targets().stream().map(Target::toString).collect(Collectors.joining(",")),
                "--clients=" + load.clients(),
                "--connections=" + load.connections(),
                "--watchers=" + (oneKey ? load.number() : 1),
                "--keys=" + (oneKey ? 1 : manyKeys ? load.number() : space.keys()),
                "--key-size=" + space.keyLength(),
                "--value-size=" + valueLength,
                "--fill=" + job.fills(),
                "--warmup=" + duration(job.warmupSeconds()),
                "--duration=" + duration(job.seconds()),
                "--compact-every=" + duration(compactSeconds));
    }

    public static String duration(double seconds) {
        return String.format(Locale.ROOT, "%.9fs", seconds);
    }

    /** Reads the program's JSON lines up to its report. Any other line before the report says why there is none. */
    static Outcome read(BufferedReader output, Probe probe) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            switch (line) {
                case "{\"window\":\"begins\"}" -> probe.windowBegins();
                case "{\"window\":\"ends\"}" -> probe.windowEnds();
                default -> {
                    return outcome(line);
                }
            }
        }
        throw new BenchException("the Go load has ended without a report");
    }

    private static Outcome outcome(String line) throws BenchException {
        try {
            JsonNode fields = JSON.readTree(line);
            Map<Integer, ErrorCount> errors = new HashMap<>();
            for (Map.Entry<String, JsonNode> status :
                    fields.required("errors_by_code").properties()) {
                JsonNode error = status.getValue();
                errors.put(
                        Integer.valueOf(status.getKey()),
                        new ErrorCount(
                                error.required("count").asLong(),
                                error.required("first").asText()));
            }
            Report report = new Report(
                    fields.required("workload").asText(),
                    fields.required("unit").asText(),
                    fields.required("clients").asInt(),
                    fields.required("connections").asInt(),
                    fields.required("count").asLong(),
                    fields.required("seconds").asDouble(),
                    new Report.Latency(
                            fields.required("mean_ms").asDouble(),
                            fields.required("p50_ms").asDouble(),
                            fields.required("p99_ms").asDouble(),
                            fields.required("p999_ms").asDouble(),
                            fields.required("max_ms").asDouble()),
                    errors,
                    0,
                    fields.required("load_cpu_seconds").asDouble());
            return new Outcome(report, fields.path("compactions").asLong(), fields.path("figures"));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            throw new BenchException("the Go load says: " + line, e);
        }
    }
}
