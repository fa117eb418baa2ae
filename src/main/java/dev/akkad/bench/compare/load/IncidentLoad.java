package dev.akkad.bench.compare.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.bench.BenchException;
import dev.akkad.bench.compare.process.Cleanup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Go clients that know all members, and put, get, watch and hold locks while members fail. */
public final class IncidentLoad implements AutoCloseable {
    private static final long ANSWER_SECONDS_MAX = 120;

    /**
     * What clients noticed of an incident.
     *
     * @param inFlight the calls that broke with their connection
     * @param failed the other calls that failed, by kind
     * @param pauseMillis the longest time without an acknowledged put
     */
    public record Impact(
            int calls,
            int inFlight,
            Map<String, Integer> failed,
            String firstError,
            double pauseMillis,
            int endedWatches,
            int endedSessions,
            int lostLocks) {
        public int errors() {
            return inFlight
                    + failed.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    private final Process process;

    /** Returns once the calls have begun. */
    public IncidentLoad(Path program, List<String> urls) throws IOException, InterruptedException {
        this(program, urls, "");
    }

    /** @param folder has a client's certificate, as {@code akkadutl issue} writes it; empty = no TLS */
    public IncidentLoad(Path program, List<String> urls, String folder) throws IOException, InterruptedException {
        process = Cleanup.start(new ProcessBuilder(program.toString(), "incident", String.join(",", urls), folder)
                .redirectErrorStream(true));
        var unused = readLine("ready");
    }

    /** Goes on until a put succeeds, and waits for the calls that are open. */
    public Impact finish() throws IOException {
        process.getOutputStream().close();
        return new ObjectMapper().readValue(readLine("{"), Impact.class);
    }

    private String readLine(String prefix) throws IOException {
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        var unused = read.orTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
                .exceptionally(late -> process.toHandle().destroyForcibly());
        String line = process.inputReader(UTF_8).readLine();
        read.complete(true);
        if (line == null || !line.startsWith(prefix)) {
            close();
            throw new BenchException(line == null ? "the Go load does not answer" : "the Go load says: " + line);
        }
        return line;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
