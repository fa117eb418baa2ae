package dev.akkad.sim.report;

import dev.akkad.base.EnumNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The violations found in one run. */
public final class Findings {
    /** In order of severity; each has its own exit code. */
    public enum Kind {
        SAFETY(1, "The cluster broke a guarantee that must hold under any fault."),
        LIVENESS(2, "No answer was wrong, but the cluster did not make the progress that it must."),
        NOT_COVERED(3, "Too little happened in this run to have tested anything."),
        INTERNAL(4, "The simulation itself is broken, so this run says nothing about the cluster.");

        private final int exitCode;
        private final String meaning;

        Kind(int exitCode, String meaning) {
            this.exitCode = exitCode;
            this.meaning = meaning;
        }

        public int exitCode() {
            return exitCode;
        }

        public String meaning() {
            return meaning;
        }
    }

    /** One violation. The first line of its text says what happened, and further lines give details. */
    public record Finding(Kind kind, String text) {
        @Override
        public String toString() {
            return kind + ": " + text.replace("\n", "\n    ");
        }
    }

    /** When a violation happened. @param who the client that saw it; may be empty */
    public record Place(long nanos, String who) {}

    private record Placed(Finding finding, long nanos) {}

    private static final int KEPT_MAX = 50;
    private static final int TEXT_MAX = 2000;

    /** That of an exception which a member quotes. */
    private static final Pattern PACKAGE = Pattern.compile("\\b(java|dev\\.akkad)(\\.[a-z]+)+\\.(?=[A-Z])");

    private final List<Placed> all = new ArrayList<>();

    private final Trace trace;
    private final LongSupplier clock;

    public Findings(Trace trace, LongSupplier clock) {
        this.trace = trace;
        this.clock = clock;
    }

    public void add(Kind kind, String text) {
        add(kind, text, Map.of());
    }

    /** @param subject the {@code term} whose votes the text speaks of, and the {@code entry} whose copies it does */
    public void add(Kind kind, String text, Map<String, Long> subject) {
        add(kind, text, new Place(clock.getAsLong(), ""), subject);
    }

    /** For a violation that is found later than it happened. */
    public void add(Kind kind, String text, Place place) {
        add(kind, text, place, Map.of());
    }

    private void add(Kind kind, String text, Place place, Map<String, Long> subject) {
        if (all.size() >= KEPT_MAX && place.nanos() >= all.get(0).nanos()) {
            return;
        }
        String told = (text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + " …" : text)
                .lines()
                .map(line -> sentence(PACKAGE.matcher(line).replaceAll("")))
                .collect(Collectors.joining("\n"));
        all.add(new Placed(new Finding(kind, told), place.nanos()));
        all.sort(Comparator.comparingLong(Placed::nanos));
        Map<String, Object> fields = new HashMap<>(subject);
        fields.putAll(Map.of("text", told, "from", place.nanos(), "kind", EnumNames.of(kind), "meaning", kind.meaning));
        trace.show(clock.getAsLong(), "failure", place.who(), fields);
    }

    /** A name such as {@code m1} keeps its small letter. */
    private static String sentence(String line) {
        String begun = line.matches("[a-z]+[ ,:].*") ? Character.toUpperCase(line.charAt(0)) + line.substring(1) : line;
        return begun.matches(".*[.?…]") ? begun : begun + ".";
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** In the order in which they happened. The checks at the end of a run find some that came before the others. */
    public List<Finding> all() {
        return all.stream().map(Placed::finding).toList();
    }
}
