package dev.akkad.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.Judges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs the real etcdctl, or a compatible tool, against some endpoints.
 *
 * @param flags precede each command's own, which override them
 */
public record Etcdctl(Path program, String endpoints, List<String> flags) {
    /**
     * The time-outs of every command-line client in the tests. etcdctl allows 2 s to connect and log in, and 5 s for a
     * command, which a cold member on a busy machine can exceed. A test of a time-out passes its own after these.
     */
    public static final List<String> PATIENCE = List.of("--dial-timeout=20s", "--command-timeout=20s");

    private static final Duration LIMIT = Duration.ofMinutes(1);

    public Etcdctl(String endpoints) {
        this(Judges.etcdctl(), endpoints);
    }

    public Etcdctl(Path program, String endpoints) {
        this(program, endpoints, List.of());
    }

    Etcdctl with(String flag) {
        return new Etcdctl(
                program,
                endpoints,
                Stream.concat(flags.stream(), Stream.of(flag)).toList());
    }

    /** akkadctl, with the same endpoints. */
    public Etcdctl akkadctl() {
        return new Etcdctl(Program.CHECKOUT.resolve("bin/akkadctl"), endpoints);
    }

    public Shell.Result run(String... arguments) {
        return runWithInput("", arguments);
    }

    public Shell.Result run(Duration limit, String... arguments) {
        return Shell.run(limit, Map.of(), command(arguments));
    }

    public Shell.Result runWithInput(String stdin, String... arguments) {
        return Shell.run(LIMIT, Map.of(), command(arguments), stdin);
    }

    /** The whole command line. */
    public List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(program.toString(), "--endpoints=" + endpoints));
        command.addAll(PATIENCE);
        command.addAll(flags);
        command.addAll(Arrays.asList(arguments));
        return command;
    }

    /** Starts a command that runs until it is stopped. */
    public Running start(String... arguments) {
        try {
            Path output = Files.createTempFile("etcdctl", "");
            ProcessBuilder builder = new ProcessBuilder(command(arguments))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            Process process = builder.start();
            Leftovers.watch(process);
            return new Running(process, output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A running command. */
    public record Running(Process process, Path file) implements AutoCloseable {
        /** What it has printed so far. */
        public String output() {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        public void type(String text) {
            try {
                process.getOutputStream().write(text.getBytes(UTF_8));
                process.getOutputStream().flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        public boolean isAlive() {
            return process.isAlive();
        }

        /** As Ctrl-C. */
        public void interrupt() {
            Shell.signal("INT", process.pid());
        }

        @Override
        public void close() {
            Shell.destroy(process);
            try {
                Files.delete(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
