package dev.akkad.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.tools.cli.Akkadctl;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** akkadctl in this JVM. */
public final class LocalAkkadctl {
    private LocalAkkadctl() {}

    /** @param line its words are separated by one space */
    public static Shell.Result run(String endpoints, boolean isTerminal, String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Io io = new Io(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                isTerminal);
        List<String> words = List.of((String.join(" ", Etcdctl.PATIENCE) + " " + line).split(" ", -1));
        try {
            int exit = Akkadctl.run("akkadctl", words, Map.of("ETCDCTL_ENDPOINTS", endpoints), io);
            return new Shell.Result(words, exit, out.toString(UTF_8), err.toString(UTF_8), Duration.ZERO);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
