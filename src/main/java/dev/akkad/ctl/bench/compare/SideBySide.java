package dev.akkad.ctl.bench.compare;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the figures of both servers, and prints them beside each other. Of several rounds it prints the median. */
final class SideBySide {
    private final StorageOutput output;
    /** What is not printed yet: by title, then by the figure's name, then by product. */
    private final Map<String, Map<String, Map<String, List<Double>>>> measured = new LinkedHashMap<>();

    SideBySide(StorageOutput output) {
        this.output = output;
    }

    void add(StorageRow row, int members, String what, Product product, List<Figure> figures) {
        String title = "`" + row.word() + "`, " + Cluster.title(members) + ", " + what;
        for (Figure figure : figures) {
            measured.computeIfAbsent(title, key -> new LinkedHashMap<>())
                    .computeIfAbsent(figure.name(), key -> new HashMap<>())
                    .computeIfAbsent(product.name(), key -> new ArrayList<>())
                    .add(figure.value());
        }
        output.progress(title + ", " + product.name() + ": "
                + figures.stream()
                        .map(figure -> figure.name() + " " + StorageOutput.text(figure.value()))
                        .collect(Collectors.joining("; ")));
    }

    void print() {
        measured.forEach((title, figures) -> figures.forEach(
                (name, rounds) -> output.line(title, name, median(rounds.get("akkad")), median(rounds.get("etcd")))));
        measured.clear();
    }

    private static double median(@Nullable List<Double> rounds) {
        return rounds == null
                ? Double.NaN
                : Table.median(rounds.stream().mapToDouble(Double::doubleValue).toArray());
    }
}
