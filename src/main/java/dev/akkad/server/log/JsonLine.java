package dev.akkad.server.log;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.akkad.base.JsonOutput;
import dev.akkad.base.input.GoText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One log line in etcd's form: {@code {"level":"info","ts":"2024-01-01T00:00:00.000000Z","caller":"…","msg":"…"}},
 * followed by further fields.
 *
 * <p>Numbers and booleans are unquoted, durations use Go's format, lists become arrays, and everything else becomes a
 * string.
 */
public final class JsonLine {
    static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private record Field(String name, @Nullable Object value) {}

    private final List<Field> fields = new ArrayList<>();

    public JsonLine(String level, Instant time, String caller, String message) {
        field("level", level);
        field("ts", TIME.format(time));
        field("caller", caller);
        field("msg", message);
    }

    public JsonLine field(String name, @Nullable Object value) {
        fields.add(new Field(name, value));
        return this;
    }

    /** Returns the line without a line feed. */
    public String end() {
        return JsonOutput.LOG.write(json -> {
            json.writeStartObject();
            for (Field field : fields) {
                json.writeFieldName(field.name());
                write(json, field.value());
            }
            json.writeEndObject();
        });
    }

    /** {@code server/Launcher.java} for the class {@code dev.akkad.server.Launcher}. */
    public static String caller(String className) {
        int simple = className.lastIndexOf('.');
        int packageName = className.lastIndexOf('.', simple - 1);
        int inner = className.indexOf('$', simple + 1);
        String outer = inner < 0 ? className : className.substring(0, inner);
        return outer.substring(packageName + 1).replace('.', '/') + ".java";
    }

    private static void write(JsonGenerator json, @Nullable Object value) throws IOException {
        switch (value) {
            case null -> json.writeNull();
            case Boolean flag -> json.writeBoolean(flag);
            // JSON cannot represent infinity or NaN.
            case Number number when Double.isFinite(number.doubleValue()) -> json.writeNumber(number.toString());
            case Duration duration -> json.writeString(GoText.duration(duration));
            case Collection<?> items -> {
                json.writeStartArray();
                for (Object item : items) {
                    write(json, item);
                }
                json.writeEndArray();
            }
            case Map<?, ?> map -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    json.writeFieldName(String.valueOf(entry.getKey()));
                    write(json, entry.getValue());
                }
                json.writeEndObject();
            }
            default -> json.writeString(value.toString());
        }
    }
}
