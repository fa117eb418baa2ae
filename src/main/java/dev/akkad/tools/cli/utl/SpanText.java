package dev.akkad.tools.cli.utl;

import dev.akkad.tools.backup.Spans.Span;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Sizes;
import dev.akkad.tools.print.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The output of {@code backup list}. */
final class SpanText {
    private static final List<String> COLUMNS = List.of("generation", "revisions", "from", "to", "snapshots", "size");

    private SpanText() {}

    static Function<List<Span>, String> in(String format) throws Failure {
        return switch (format) {
            case "simple" -> spans -> rows(spans).stream().map(SpanText::line).collect(Collectors.joining());
            case "table" ->
                spans ->
                        Table.text(COLUMNS, rows(spans).stream().map(Row::cells).toList());
            case "json" -> spans -> spans.stream().map(SpanText::json).collect(Collectors.joining(",", "[", "]\n"));
            default -> throw new Failure(Failure.BAD_FEATURE, format + " not supported as output format");
        };
    }

    /** @param span null for a gap */
    private record Row(@Nullable Span span, String revisions, Instant from, Instant to) {
        List<String> cells() {
            return span == null
                    ? List.of("gap", revisions, from.toString(), to.toString(), "", "")
                    : List.of(
                            Long.toString(span.generation()),
                            revisions,
                            from.toString(),
                            to.toString(),
                            Integer.toString(span.snapshots()),
                            Sizes.text(span.bytes()));
        }
    }

    private static List<Row> rows(List<Span> spans) {
        List<Row> rows = new ArrayList<>();
        Span previous = null;
        for (Span span : spans) {
            if (previous != null) {
                boolean isKnown = previous.clusterId() == span.clusterId() && previous.last() + 1 < span.first();
                rows.add(new Row(
                        null,
                        isKnown ? (previous.last() + 1) + " to " + (span.first() - 1) : "",
                        previous.to(),
                        span.from()));
            }
            rows.add(new Row(span, span.first() + " to " + span.last(), span.from(), span.to()));
            previous = span;
        }
        return rows;
    }

    private static String line(Row row) {
        Span span = row.span();
        String range = (row.revisions().isEmpty() ? "" : "revisions " + row.revisions() + ", ") + row.from() + " to "
                + row.to();
        return span == null
                ? "gap: " + range + "\n"
                : "generation " + span.generation() + ": " + range + ", " + Sizes.text(span.bytes()) + "\n";
    }

    private static String json(Span span) {
        return String.format(
                Locale.ROOT,
                "{\"generation\":%d,\"clusterId\":\"%x\",\"firstRevision\":%d,\"lastRevision\":%d,"
                        + "\"from\":\"%s\",\"to\":\"%s\",\"snapshots\":%d,\"bytes\":%d}",
                span.generation(),
                span.clusterId(),
                span.first(),
                span.last(),
                span.from(),
                span.to(),
                span.snapshots(),
                span.bytes());
    }
}
