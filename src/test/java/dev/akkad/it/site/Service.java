package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A process with a log. It is a violation if it exits unasked. */
final class Service implements AutoCloseable {
    private static final Pattern STACK_TRACE = Pattern.compile("(\t|\\\\t)at |\"stacktrace\"");

    private final String name;
    private final ProcessBuilder builder;
    private final Path log;
    private final Violations violations;
    private volatile @Nullable Process process;

    Service(String name, ProcessBuilder builder, Violations violations) {
        this.name = name;
        this.log = builder.directory().toPath().resolve(name + ".log");
        this.builder = builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        this.violations = violations;
    }

    String name() {
        return name;
    }

    OptionalLong pid() {
        return Stream.ofNullable(process).mapToLong(Process::pid).findAny();
    }

    private Process launch() {
        try {
            Process started = Leftovers.launch(builder);
            process = started;
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void start() {
        Process started = launch();
        violations.start(name, () -> {
            int code = started.onExit().join().exitValue();
            assertThat(started.equals(process))
                    .as(() -> "exited with " + code + ": " + lastLines())
                    .isFalse();
        });
    }

    void signal(String signal) {
        Shell.signal(signal, pid().orElseThrow());
    }

    /** Sends SIGTERM, and returns the exit code. */
    int stop() {
        return end(Process::destroy);
    }

    /** Runs what makes the process exit by itself, and waits for that. */
    void exitsAfter(Runnable cause) {
        end(ending -> cause.run());
    }

    void kill() {
        end(Process::destroyForcibly);
    }

    private int end(Consumer<Process> how) {
        Process ending = Objects.requireNonNull(process);
        process = null;
        how.accept(ending);
        assertThat(Shell.ends(ending, Violations.LIMIT)).as("%s ends", name).isTrue();
        return ending.exitValue();
    }

    String log() {
        return Site.read(log);
    }

    void checkLog() {
        assertThat(log().lines().filter(STACK_TRACE.asPredicate()).limit(3))
                .as("stack traces of %s", name)
                .isEmpty();
        // Autopilot would replace the accused member and end the alarm, so nothing else might show it.
        assertThat(log().lines().filter(line -> line.contains("raising alarm CORRUPT")))
                .as("false alarms of %s", name)
                .isEmpty();
    }

    private String lastLines() {
        String text = log();
        return text.substring(Math.max(0, text.length() - 3000));
    }

    @Override
    public void close() {
        if (process != null) {
            kill();
        }
    }
}
