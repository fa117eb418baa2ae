package dev.akkad.sim;

import dev.akkad.sim.report.ClusterStory;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.report.Picture;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.TraceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a failing seed again with a trace, to say what led to its first violation and to draw its picture. */
public final class Explanation {
    private static final int INCIDENTS_SHOWN = 6;

    private Explanation() {}

    /**
     * Gives the lines to {@code out}, and then writes the picture.
     *
     * @param about see {@link TraceFile}
     */
    public static void of(
            Report failed, @Nullable Mutant mutant, Map<String, String> about, Path picture, Consumer<String> out)
            throws IOException {
        Path events = Files.createTempFile("akkad-trace", ".jsonl");
        try {
            try (TraceFile trace = new TraceFile(Files.newBufferedWriter(events), failed.options(), about)) {
                ClusterStory story = new ClusterStory(trace);
                Simulation.run(failed.options(), story, mutant);
                out.accept(failed.findings().get(0).kind().meaning());
                story.failure().ifPresent(place -> tell(story, place, failed.virtualNanos(), out));
            }
            Files.createDirectories(picture.toAbsolutePath().getParent());
            Picture.write(events, picture);
        } finally {
            Files.delete(events);
        }
    }

    /** The picture gets the same incidents as the terminal. */
    private static void tell(ClusterStory story, Findings.Place failure, long endNanos, Consumer<String> out) {
        List<ClusterStory.Incident> before = story.incidents().stream()
                .filter(each -> each.nanos() <= failure.nanos())
                .toList();
        out.accept("The first finding is from " + seconds(failure.nanos())
                + "."
                + (before.isEmpty() ? "" : " Before it:"));
        before.stream().skip(Math.max(0, before.size() - INCIDENTS_SHOWN)).forEach(each -> {
            out.accept("  " + seconds(each.nanos()) + "  " + each.text());
            story.show(endNanos, "clue", "", Map.of("text", each.text(), "from", each.nanos()));
        });
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
