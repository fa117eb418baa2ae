package dev.akkad.tools.daemon;

import dev.akkad.base.input.Typed;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.parser.Ticker;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.Progress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The workspace of a command. Progress is a bar on a terminal, and otherwise a line every ten seconds. */
public final class CommandWorkspace implements Workspace, AutoCloseable {
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(10);

    private record Step(String name, Progress bar, Deadline nextLine) {}

    private final Io io;
    private final Path directory;
    private final Supplier<String> prefix;
    private final Map<Thread, Step> steps = new HashMap<>();

    /** @param prefix of each line */
    public CommandWorkspace(Io io, Path directory, Supplier<String> prefix) {
        this.io = io;
        this.directory = directory;
        this.prefix = prefix;
    }

    /** For a command that runs for days. */
    public static CommandWorkspace withTimes(Io io, Values flags) {
        return new CommandWorkspace(
                io, workDirectory(flags), () -> Instant.now().truncatedTo(ChronoUnit.SECONDS) + " ");
    }

    /** {@code --work-dir}. The default is not /tmp, which is often memory. */
    public static Path workDirectory(Values flags) {
        String variable = Typed.environment().getOrDefault("TMPDIR", "");
        return flags.isGiven("work-dir")
                ? flags.path("work-dir")
                : TypedPaths.of(variable.isEmpty() ? "/var/tmp" : variable);
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public synchronized void log(String line) {
        Ticker.stop();
        steps.values().forEach(step -> step.bar().end());
        io.err().println(prefix.get() + line);
    }

    @Override
    public synchronized void progress(String name, long done, long total) {
        Step step = steps.get(Thread.currentThread());
        if (done >= total) {
            close();
        } else if (step == null || !step.name().equals(name)) {
            begin(name);
        } else if (io.isTerminal()) {
            step.bar().at(done, total);
        } else if (step.nextLine().isOver()) {
            log(name + ": " + 100 * done / total + "%");
            begin(name);
        }
    }

    private void begin(String name) {
        close();
        steps.put(Thread.currentThread(), new Step(name, new Progress(io, name), Deadline.after(LINE_INTERVAL)));
    }

    /** Erases this thread's bar. */
    @Override
    public synchronized void close() {
        Step step = steps.remove(Thread.currentThread());
        if (step != null) {
            step.bar().end();
        }
    }
}
