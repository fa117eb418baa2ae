package dev.akkad.bench.compare.report;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the figures of all rounds, and prints them as Markdown, a part at a time. */
public final class Table {
    private final PrintWriter out;
    private final Map<String, List<Sample>> pendingByTitle = new LinkedHashMap<>();
    private final List<Line> printed = new ArrayList<>();
    private boolean hasHead;

    private record Sample(String column, Figure figure) {}

    public Table(PrintWriter out) {
        this.out = out;
    }

    /** Titles are printed in the order of their first mention, which this separates from the order of measuring. */
    public void reserve(String title) {
        pendingByTitle.putIfAbsent(title, new ArrayList<>());
    }

    /** Adds one round. */
    public void add(String title, String column, List<Figure> figures) {
        List<Sample> samples = pendingByTitle.computeIfAbsent(title, key -> new ArrayList<>());
        figures.forEach(figure -> samples.add(new Sample(column, figure)));
    }

    /** Prints {@code markdown} in place of the pending figures, which remain in the chart. */
    public void flushAs(String markdown) {
        out.print(markdown);
        printed.addAll(pending());
        pendingByTitle.clear();
        out.flush();
    }

    /** The next line begins another table, even if it has the same columns. */
    public void end() {
        hasHead = false;
    }

    /** Prints the pending figures, which must have had all their rounds. */
    public void flush() {
        pending().forEach(this::print);
        pendingByTitle.clear();
        out.flush();
    }

    /** All figures so far, printed or not. */
    List<Line> lines() {
        return Stream.concat(printed.stream(), pending().stream()).toList();
    }

    private List<Line> pending() {
        List<Line> lines = new ArrayList<>();
        pendingByTitle.forEach((title, samples) -> {
            Map<String, Figure> distinct = new LinkedHashMap<>();
            samples.forEach(sample -> distinct.putIfAbsent(sample.figure().name(), sample.figure()));
            distinct.values().forEach(figure -> lines.add(line(title, figure, samples)));
        });
        return lines;
    }

    private static Line line(String title, Figure figure, List<Sample> samples) {
        Line.Columns columns =
                has(samples, Line.Columns.REFERENCE.first()) ? Line.Columns.REFERENCE : Line.Columns.SERVERS;
        return new Line(
                title,
                figure.name(),
                figure.better(),
                columns,
                value(figure, columns.first(), samples),
                value(figure, columns.second(), samples));
    }

    private static double value(Figure figure, String column, List<Sample> samples) {
        double[] rounds = samples.stream()
                .filter(sample -> sample.column().equals(column))
                .map(Sample::figure)
                .filter(each -> each.name().equals(figure.name()))
                .mapToDouble(Figure::value)
                .toArray();
        return has(samples, column) ? figure.statistic().of(rounds) : Double.NaN;
    }

    private static boolean has(List<Sample> samples, String column) {
        return samples.stream().anyMatch(sample -> sample.column().equals(column));
    }

    private void print(Line line) {
        Line.Columns columns = line.columns();
        if (!hasHead || !printed.get(printed.size() - 1).columns().equals(columns)) {
            if (!printed.isEmpty()) {
                out.println();
            }
            printCells(Stream.of("row", "figure", columns.first(), columns.second(), "ratio"));
            out.println("|---|---|--:|--:|--:|");
            hasHead = true;
        }
        printed.add(line);
        printCells(Stream.of(
                line.title(), line.figure(), Figure.text(line.first()), Figure.text(line.second()), line.ratio()));
    }

    private void printCells(Stream<String> cells) {
        out.println(cells.collect(Collectors.joining(" | ", "| ", " |")));
    }
}
