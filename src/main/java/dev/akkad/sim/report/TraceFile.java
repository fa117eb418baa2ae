package dev.akkad.sim.report;

import dev.akkad.base.JsonStrings;
import dev.akkad.sim.options.Options;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A trace as lines of JSON, in the schema that docs/develop/simulation.md describes. */
public final class TraceFile implements Trace, Closeable {
    /** Raised when a reader of the previous schema would misread the trace. */
    public static final int SCHEMA = 1;

    private final Writer out;

    public TraceFile(Writer out, Options options) {
        this.out = out;
        line("{\"schema\":%d,\"seed\":%d,\"options\":%s}"
                .formatted(SCHEMA, options.seed(), JsonStrings.quote(options.describe())));
    }

    @Override
    public void tell(long nanos, String what, String who, Supplier<String> text) {
        line("{\"at\":%d,\"what\":%s,\"who\":%s,\"text\":%s}"
                .formatted(nanos, JsonStrings.quote(what), JsonStrings.quote(who), JsonStrings.quote(text.get())));
    }

    @Override
    public boolean showsRaft() {
        return true;
    }

    @Override
    public void show(long nanos, String what, String who, Map<String, Object> fields) {
        StringBuilder json = new StringBuilder("{\"at\":%d,\"what\":%s,\"who\":%s,\"text\":\"\""
                .formatted(nanos, JsonStrings.quote(what), JsonStrings.quote(who)));
        new TreeMap<>(fields)
                .forEach((name, value) -> json.append(",\"")
                        .append(name)
                        .append("\":")
                        .append(
                                value instanceof String text
                                        ? JsonStrings.quote(text)
                                        : value.toString().replace(" ", "")));
        line(json.append('}').toString());
    }

    private void line(String json) {
        try {
            out.write(json);
            out.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
