package dev.akkad.bench.compare.report;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Draws a table as an SVG. It paints its own background, because an image cannot know the colour of its page. */
final class Chart {
    private static final int MARGIN = 20;
    private static final int CHARACTER_WIDTH = 8;
    private static final int LABEL_WIDTH_MIN = 240;
    private static final int COLUMN_NAME_WIDTH = 70;
    private static final int BAR_WIDTH_MAX = 300;
    private static final int VALUE_WIDTH = 110;
    private static final int BAR_HEIGHT = 14;
    private static final int PAIR_HEIGHT = 46;
    private static final int HEADING_HEIGHT = 36;

    private static final Pattern UNIT = Pattern.compile(", (s|ms|us|ms/s|MiB|MB|bytes)(?=;|$)");
    private static final Pattern RATE = Pattern.compile(" a second|per second");

    private static final String DOCUMENT = """
            <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" role="img" \
            font-family="Helvetica, Arial, sans-serif" font-size="14">
            <title>Results of akkad bench compare</title>
            <style>
            .page { fill: #ffffff } .rule { fill: #d8dee4 } .first { fill: #0969da } .second { fill: #8c959f }
            .plain, .heading { fill: #1f2328 } .heading { font-size: 16px; font-weight: bold }
            .note { fill: #59636e; font-size: 12px }
            @media (prefers-color-scheme: dark) {
            .page { fill: #0d1117 } .rule { fill: #30363d } .first { fill: #4493f8 } .second { fill: #6e7681 }
            .plain, .heading { fill: #f0f6fc } .note { fill: #9198a1 }
            }
            </style>
            <rect class="page" width="%1$s" height="%2$s" rx="8"/>
            %3$s</svg>
            """;

    private final StringBuilder body = new StringBuilder();
    private final int barsLeft;
    private final int width;
    private int top = MARGIN / 2;

    private Chart(int labelWidth) {
        barsLeft = MARGIN + labelWidth + COLUMN_NAME_WIDTH;
        width = barsLeft + BAR_WIDTH_MAX + VALUE_WIDTH + MARGIN;
    }

    static String svg(List<Line> lines) {
        int longest =
                lines.stream().mapToInt(line -> label(line).length()).max().orElse(0);
        return new Chart(Math.max(LABEL_WIDTH_MIN, longest * CHARACTER_WIDTH)).draw(lines);
    }

    private String draw(List<Line> lines) {
        String heading = "";
        for (Line line : lines) {
            if (!heading(line).equals(heading)) {
                heading = heading(line);
                top += HEADING_HEIGHT;
                text("heading", MARGIN, top - 10, heading);
            }
            pair(line);
            top += PAIR_HEIGHT;
        }
        text("note", MARGIN, top + MARGIN, "Each pair of bars has its own scale, which starts at zero.");
        return DOCUMENT.formatted(width, top + 2 * MARGIN, body);
    }

    private void pair(Line line) {
        int upper = top + 20;
        int lower = upper + BAR_HEIGHT + 3;
        rectangle("rule", MARGIN, top, width - 2 * MARGIN, 1);
        text("plain", MARGIN, upper, label(line));
        if (line.better() != Figure.Better.NEITHER) {
            text("note", MARGIN, lower, line.better() == Figure.Better.MORE ? "more is better" : "less is better");
        }
        bar("first", upper, line.columns().first(), line.first(), line);
        bar("second", lower, line.columns().second(), line.second(), line);
    }

    private void bar(String style, int baseline, String column, double value, Line line) {
        text("note", barsLeft - COLUMN_NAME_WIDTH + 10, baseline, column);
        if (!Double.isFinite(value)) {
            text("note", barsLeft, baseline, "not measured");
            return;
        }
        double largest = DoubleStream.of(line.first(), line.second())
                .filter(Double::isFinite)
                .reduce(0, Math::max);
        int length = value > 0 ? (int) Math.max(1, Math.round(BAR_WIDTH_MAX * value / largest)) : 0;
        String number = value >= 1000 ? String.format(Locale.ROOT, "%,.0f", value) : Figure.text(value);
        rectangle(style, barsLeft, baseline + 2 - BAR_HEIGHT, length, BAR_HEIGHT);
        text("plain", barsLeft + length + 6, baseline, number + unit(line));
    }

    /** What stands before a colon in a figure's name is common to its neighbours. */
    private static String heading(Line line) {
        int colon = line.figure().indexOf(':');
        return colon < 0 ? line.title() : line.title() + ", " + line.figure().substring(0, colon);
    }

    private static String label(Line line) {
        String name = line.figure().substring(line.figure().indexOf(':') + 1);
        return UNIT.matcher(name).replaceFirst("").strip();
    }

    private static String unit(Line line) {
        Matcher unit = UNIT.matcher(line.figure());
        if (unit.find()) {
            return " " + unit.group(1);
        }
        return RATE.matcher(line.figure()).find() ? "/s" : "";
    }

    private void rectangle(String style, int x, int y, int length, int height) {
        body.append("<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>\n"
                .formatted(style, x, y, length, height));
    }

    private void text(String style, int x, int y, String markdown) {
        String escaped = markdown.replace("`", "").replace("&", "&amp;").replace("<", "&lt;");
        body.append("<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n".formatted(style, x, y, escaped));
    }
}
