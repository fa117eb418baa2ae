package dev.akkad;

import static dev.akkad.ReferencePage.code;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns a scrape in Prometheus' text format into a table of the reference. */
public final class MetricsTable {
    /** The groups are the name, the help text, the type and the samples. */
    private static final Pattern FAMILY = Pattern.compile("# HELP (\\S+) (.*)\n# TYPE \\1 (\\w+)\n([^#]*)");

    private static final Pattern LABEL = Pattern.compile("[{,](?!le=)(\\w+)=\"");

    private MetricsTable() {}

    public static String of(String scrape) {
        return of(scrape, name -> true);
    }

    public static String of(String scrape, Predicate<String> names) {
        return ReferencePage.table(
                List.of("metric", "type", "labels", "meaning"),
                FAMILY.matcher(scrape)
                        .results()
                        .filter(family -> names.test(family.group(1)))
                        .map(family -> List.of(
                                code(family.group(1)),
                                family.group(3),
                                labels(family.group(4)),
                                ReferencePage.prose(family.group(2)))));
    }

    private static String labels(String samples) {
        return Manual.found(LABEL, samples).stream()
                .distinct()
                .map(ReferencePage::code)
                .collect(Collectors.joining(", "));
    }
}
