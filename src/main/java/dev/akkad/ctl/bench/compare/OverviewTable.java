package dev.akkad.ctl.bench.compare;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The figures of all rounds, shown as medians in a Markdown table. */
final class OverviewTable {
    private static final String NONE = "-";

    /** By topic, then by the figure's name, then by product. */
    private final Map<Topic, Map<String, Map<String, List<Double>>>> topics = new EnumMap<>(Topic.class);

    void add(Topic topic, String product, Figure figure) {
        topics.computeIfAbsent(topic, key -> new LinkedHashMap<>())
                .computeIfAbsent(figure.name(), key -> new HashMap<>())
                .computeIfAbsent(product, key -> new ArrayList<>())
                .add(figure.value());
    }

    String markdown() {
        StringBuilder text = new StringBuilder("| row | figure | akkad | etcd | ratio |\n|---|---|--:|--:|--:|\n");
        topics.forEach((topic, figures) -> figures.forEach((name, products) -> {
            double akkad = value(name, products.getOrDefault("akkad", List.of()));
            double etcd = value(name, products.getOrDefault("etcd", List.of()));
            String ratio = akkad >= 0 && etcd > 0 ? String.format(Locale.ROOT, "%.2f", akkad / etcd) : NONE;
            text.append("| `%s` | %s | %s | %s | %s |\n".formatted(topic.word(), name, cell(akkad), cell(etcd), ratio));
        }));
        return text.toString();
    }

    /** Not a number if nothing was measured. */
    private static double value(String name, List<Double> rounds) {
        if (name.equals(Figure.ERRORS)) {
            return rounds.stream().mapToDouble(Double::doubleValue).sum();
        }
        return rounds.isEmpty()
                ? Double.NaN
                : Table.median(rounds.stream().mapToDouble(Double::doubleValue).toArray());
    }

    private static String cell(double value) {
        return Double.isNaN(value) ? NONE : Figure.text(value);
    }
}
