package dev.akkad.tools.cli.utl;

import dev.akkad.base.input.TypedPaths;
import dev.akkad.store.directory.DataDirLockedException;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Parsed;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Io;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The streams and the parsed command line of one akkadutl command. */
public record Job(Io io, Parsed<?> line) {
    Values flags() {
        return line.values();
    }

    List<String> words() {
        return line.words();
    }

    void println(Object line) {
        io.out().println(line);
    }

    /** On standard error, where no script takes it for the result. */
    void remark(String line) {
        io.err().println(line);
    }

    /** Returns the only argument, as a path. */
    Path onlyFile(String command) throws Failure {
        if (words().size() != 1) {
            throw Failure.arguments(command + " requires exactly one argument");
        }
        return TypedPaths.of(words().get(0));
    }

    /** Returns the value of a required flag. */
    String required(String flag) throws Failure {
        if (!flags().isGiven(flag)) {
            throw Failure.error("required flag(s) \"" + flag + "\" not set")
                    .withHint("Run '" + line.title() + " --help' for usage.");
        }
        return flags().text(flag);
    }

    String format() throws Failure {
        return requireFormat(flags().text("write-out"));
    }

    static String requireFormat(String format) throws Failure {
        return switch (format) {
            case "simple", "json", "fields", "table", "protobuf" -> format;
            default -> throw new Failure(Failure.BAD_FEATURE, "unsupported output format");
        };
    }

    /** Opens something that needs the lock of a data directory. */
    @FunctionalInterface
    interface Opening<T> {
        T open() throws IOException;
    }

    /** Retries while the data directory is locked, for up to {@code --timeout}; 0 waits indefinitely. */
    <T> T whenUnlocked(Opening<T> opening) throws IOException {
        long timeoutNanos = flags().duration("timeout").toNanos();
        long began = System.nanoTime();
        while (true) {
            try {
                return opening.open();
            } catch (DataDirLockedException e) {
                if (timeoutNanos != 0 && System.nanoTime() - began >= timeoutNanos) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
        }
    }
}
