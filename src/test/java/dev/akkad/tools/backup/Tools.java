package dev.akkad.tools.backup;

import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.cli.Akkadctl;
import dev.akkad.tools.cli.Akkadutl;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the tools in this JVM. */
public final class Tools {
    @FunctionalInterface
    private interface Main {
        int run(List<String> arguments, Io io) throws InterruptedException;
    }

    private Tools() {}

    public static Shell.Result akkadutl(Object... arguments) {
        return run((line, io) -> Akkadutl.run("akkadutl", line, io), arguments);
    }

    public static Shell.Result akkadctl(String endpoints, Object... arguments) {
        return run((line, io) -> Akkadctl.run("akkadctl", line, Map.of("ETCDCTL_ENDPOINTS", endpoints), io), arguments);
    }

    private static Shell.Result run(Main main, Object... arguments) {
        List<String> line = Stream.of(arguments).map(Object::toString).toList();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        long began = System.nanoTime();
        try {
            int exit = main.run(
                    line, new Io(InputStream.nullInputStream(), new PrintStream(out), new PrintStream(err), false));
            return new Shell.Result(
                    line,
                    exit,
                    out.toString(StandardCharsets.UTF_8),
                    err.toString(StandardCharsets.UTF_8),
                    Duration.ofNanos(System.nanoTime() - began));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
