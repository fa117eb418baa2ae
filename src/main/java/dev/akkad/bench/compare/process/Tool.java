package dev.akkad.bench.compare.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.bench.BenchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A process of a command-line program, such as akkadctl, whose output goes to a file. */
public final class Tool {
    /** The longest wait for anything: a restore, a replay, or the hash of a large store. */
    public static final long SECONDS_MAX = 1_800;

    private static final long POLL_MILLIS = 50;

    private final String name;
    private final Process process;
    private final Path log;
    private final long startNanos;

    public interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    private Tool(String name, Process process, Path log, long startNanos) {
        this.name = name;
        this.process = process;
        this.log = log;
        this.startNanos = startNanos;
    }

    /** A program that comes with a server, and so is of the same version. */
    public static Path beside(Product server, String name) throws IOException {
        for (Path program : List.of(server.program(), server.program().toRealPath())) {
            if (Files.isExecutable(program.resolveSibling(name))) {
                return program.resolveSibling(name);
            }
        }
        throw new BenchException("no program " + name + " beside " + server.program());
    }

    /** @param directory gets the output and the temporary files, which a killed program would leave behind */
    public static Tool start(Path program, String javaOptions, List<String> arguments, Path directory)
            throws IOException, InterruptedException {
        Path log = Cleanup.createDirectories(directory).resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(program.toString()).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.command().addAll(arguments);
        // These would lead to the user's own cluster.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        builder.environment().put("AKKAD_NO_BUILD", "1");
        builder.environment().put("AKKAD_JAVA_OPTS", javaOptions);
        builder.environment().put("TMPDIR", directory.toString());
        long startNanos = System.nanoTime();
        return new Tool(String.valueOf(program.getFileName()), Cleanup.start(builder), log, startNanos);
    }

    public long pid() {
        return process.pid();
    }

    public double ageSeconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /** Both streams, so far. Unlike {@link Files#readString}, this accepts a character that is half written. */
    public String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8).strip();
    }

    /** Waits for a successful end, and returns the output. */
    public String finish() throws IOException, InterruptedException {
        if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
            throw failure("has not ended within " + SECONDS_MAX + " s");
        }
        if (process.exitValue() != 0) {
            throw failure("has ended with code " + process.exitValue());
        }
        return output();
    }

    /** Waits for something that this program does while it keeps running. */
    public void await(String what, Condition condition) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        while (!condition.holds()) {
            if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                throw failure("has ended with code " + process.exitValue() + " before " + what);
            }
            if (System.nanoTime() - begin > TimeUnit.SECONDS.toNanos(SECONDS_MAX)) {
                throw failure("has run for " + SECONDS_MAX + " s without " + what);
            }
        }
    }

    public void awaitOutput(String text) throws IOException, InterruptedException {
        await("printing \"" + text + "\"", () -> output().contains(text));
    }

    /** @param otherwise what it means if the program has ended */
    public void checkRunning(String otherwise) throws IOException {
        if (!process.isAlive()) {
            throw failure("has ended, so " + otherwise);
        }
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    private BenchException failure(String what) throws IOException {
        List<String> lines = output().lines().toList();
        // An error is followed by a line of advice.
        List<String> last = lines.subList(Math.max(0, lines.size() - 2), lines.size());
        return new BenchException(name + " " + what + ": " + String.join(" ", last));
    }
}
