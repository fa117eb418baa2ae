package dev.akkad.sim.report;

import dev.akkad.base.JsonOutput;
import dev.akkad.sim.options.Options;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A trace as lines of JSON, in the schema that docs/develop/simulation.md describes. */
public final class TraceFile implements Trace, Closeable {
    /** Raised when a reader of the previous schema would misread the trace. */
    public static final int SCHEMA = 1;

    private final Writer out;

    /** @param about further fields of the first line, which say what was run and how to repeat it */
    public TraceFile(Writer out, Options options, Map<String, String> about) {
        this.out = out;
        line(
                "{\"schema\":" + SCHEMA + ",\"seed\":" + options.seed() + ",\"options\":" + json(options.describe()),
                about);
    }

    @Override
    public void tell(long nanos, String what, String who, Supplier<String> text) {
        show(nanos, what, who, Map.of("text", text.get()));
    }

    @Override
    public boolean showsRaft() {
        return true;
    }

    @Override
    public void show(long nanos, String what, String who, Map<String, Object> fields) {
        Map<String, Object> further = new HashMap<>(fields);
        Object text = Objects.requireNonNullElse(further.remove("text"), "");
        line(
                "{\"at\":" + nanos + ",\"what\":" + json(what) + ",\"who\":" + json(who) + ",\"text\":" + json(text),
                further);
    }

    /** An assertion's message may hold half a surrogate pair, which no encoder takes. */
    private static String json(Object value) {
        return value instanceof String text
                ? JsonOutput.LOG.quote(text)
                : value.toString().replace(" ", "");
    }

    private void line(String beginning, Map<String, ?> further) {
        StringBuilder json = new StringBuilder(beginning);
        new TreeMap<>(further)
                .forEach((name, value) ->
                        json.append(",\"").append(name).append("\":").append(json(value)));
        try {
            out.append(json).append("}\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
