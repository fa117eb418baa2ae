package dev.akkad.bench.compare.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures what a JVM's heap holds after a full collection. Resident memory also reflects the collector's sizing. */
public final class LiveHeap {
    private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
    private static final long SECONDS_MAX = 60;

    private LiveHeap() {}

    /** Not a number if this Java has no {@code jcmd}, or that gets no answer. */
    public static double mebibytes(long pid) throws IOException {
        if (!Files.isExecutable(JCMD)) {
            return Double.NaN;
        }
        Process jcmd = new ProcessBuilder(JCMD.toString(), Long.toString(pid), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        var unused = jcmd.onExit()
                .orTimeout(SECONDS_MAX, TimeUnit.SECONDS)
                .whenComplete((exited, late) -> jcmd.toHandle().destroyForcibly());
        Matcher total = TOTAL.matcher(new String(jcmd.getInputStream().readAllBytes(), ISO_8859_1));
        return total.find() ? Double.parseDouble(total.group(1)) / (1 << 20) : Double.NaN;
    }
}
