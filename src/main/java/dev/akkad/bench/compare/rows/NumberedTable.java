package dev.akkad.bench.compare.rows;

import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.report.Figure.Better;
import dev.akkad.bench.compare.report.Statistic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The Markdown of the numbered rows, whose layout scripts rely on. Unlike in other rows, the columns follow
 * {@code --servers}, and the ratio is the last server by the first.
 */
final class NumberedTable {
    private record Quantity(
            String name, String format, Better better, Statistic statistic, ToDoubleFunction<Measurement> value) {
        Figure of(Measurement measurement) {
            return new Figure(name, value.applyAsDouble(measurement), better, statistic);
        }

        String text(double number) {
            return String.format(Locale.ROOT, format, number);
        }
    }

    private record Sample(String server, Measurement measurement) {}

    private static final Quantity RATE = new Quantity(
            "per second", "%.0f", Better.MORE, Statistic.MEDIAN, m -> m.report().perSecond());
    private static final Quantity MEAN =
            cost("mean, ms", "%.3f", m -> m.report().latency().mean());
    private static final Quantity P99 =
            cost("p99, ms", "%.3f", m -> m.report().latency().p99());
    private static final Quantity SLOWEST = new Quantity(
            "slowest, in all rounds, ms",
            "%.3f",
            Better.LESS,
            Statistic.MAXIMUM,
            m -> m.report().latency().max());
    private static final Quantity LEADER = cost("processor time each, leader, us", "%.1f", Measurement::leaderMicros);
    private static final Quantity MEMORY = cost(Figure.MEMORY, "%.0f", Measurement::residentMebibytes);
    private static final Quantity READY = cost("start to ready, s", "%.2f", Measurement::readySeconds);
    private static final Quantity ERRORS = new Quantity(
            "errors, in all rounds",
            "%.0f",
            Better.LESS,
            Statistic.SUM,
            m -> m.report().errorCount());

    private static final List<Quantity> SUMMARY = List.of(RATE, MEAN, P99, LEADER, MEMORY, READY);
    private static final List<Quantity> ALL = List.of(
            RATE,
            MEAN,
            cost("p50, ms", "%.3f", m -> m.report().latency().p50()),
            P99,
            cost("p99.9, ms", "%.3f", m -> m.report().latency().p999()),
            SLOWEST,
            LEADER,
            cost("processor time each, a follower, us", "%.1f", Measurement::followerMicros),
            cost("processor time each, the load, us", "%.1f", m -> m.report().generatorMicros()),
            MEMORY,
            READY,
            ERRORS);

    private final List<String> servers;
    private final List<Quantity> quantities;
    private final Map<String, List<Sample>> samplesByTitle = new LinkedHashMap<>();

    NumberedTable(List<String> servers, boolean withSlowest) {
        this.servers = List.copyOf(servers);
        this.quantities = ALL.stream()
                .filter(quantity -> withSlowest || !quantity.equals(SLOWEST))
                .toList();
    }

    private static Quantity cost(String name, String format, ToDoubleFunction<Measurement> value) {
        return new Quantity(name, format, Better.LESS, Statistic.MEDIAN, value);
    }

    /** Titles are printed in the order of their first mention. */
    void reserve(String title) {
        samplesByTitle.putIfAbsent(title, new ArrayList<>());
    }

    void add(String title, String server, Measurement measurement) {
        samplesByTitle.computeIfAbsent(title, key -> new ArrayList<>()).add(new Sample(server, measurement));
    }

    /** One round, for the progress line and the chart. */
    List<Figure> figures(Measurement measurement) {
        return quantities.stream()
                .filter(quantity -> isShown(quantity, quantity.of(measurement).value()))
                .map(quantity -> quantity.of(measurement))
                .toList();
    }

    /** One line for each title: each server's throughput, and the main ratios. */
    String summary() {
        StringBuilder text = new StringBuilder("| load | " + String.join("/s | ", servers) + "/s");
        text.append(" | throughput | mean | p99 | leader's processor | memory | ready |\n|---|");
        text.append("--:|".repeat(servers.size() + SUMMARY.size())).append('\n');
        measured().forEach((title, samples) -> {
            List<String> cells = new ArrayList<>(List.of(title));
            values(RATE, samples).forEach(value -> cells.add(RATE.text(value)));
            SUMMARY.forEach(quantity -> cells.add(ratio(values(quantity, samples))));
            text.append(line(cells));
        });
        return text.toString();
    }

    String markdown() {
        boolean hasRatio = servers.size() > 1;
        StringBuilder text = new StringBuilder("| load | figure | " + String.join(" | ", servers));
        text.append(hasRatio ? " | ratio |\n" : " |\n").append("|---|---|");
        text.append("--:|".repeat(hasRatio ? servers.size() + 1 : 1)).append('\n');
        measured().forEach((title, samples) -> {
            String firstCell = title;
            for (Quantity quantity : quantities) {
                List<Double> values = values(quantity, samples);
                if (values.stream().anyMatch(value -> isShown(quantity, value))) {
                    List<String> cells = new ArrayList<>(List.of(firstCell, quantity.name()));
                    values.forEach(value -> cells.add(quantity.text(value)));
                    if (hasRatio) {
                        cells.add(ratio(values));
                    }
                    text.append(line(cells));
                    firstCell = "";
                }
            }
        });
        return text.toString();
    }

    private Map<String, List<Sample>> measured() {
        Map<String, List<Sample>> measured = new LinkedHashMap<>(samplesByTitle);
        measured.values().removeIf(List::isEmpty);
        return measured;
    }

    /** One value for each server; 0 if it was not measured. */
    private List<Double> values(Quantity quantity, List<Sample> samples) {
        List<Double> values = new ArrayList<>();
        for (String server : servers) {
            double[] rounds = samples.stream()
                    .filter(sample -> sample.server().equals(server))
                    .map(Sample::measurement)
                    .mapToDouble(quantity.value())
                    .toArray();
            values.add(rounds.length == 0 ? 0.0 : quantity.statistic().of(rounds));
        }
        return values;
    }

    /** A value is 0 where there are no followers. */
    private static boolean isShown(Quantity quantity, double value) {
        return value != 0 || quantity.equals(ERRORS);
    }

    private static String ratio(List<Double> values) {
        double first = values.get(0);
        double last = values.get(values.size() - 1);
        return first > 0 && values.size() > 1 ? String.format(Locale.ROOT, "%.2f", last / first) : "";
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
