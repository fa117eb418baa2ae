package dev.akkad.server.flags;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * When the log file is rotated, and what happens to the backups: {@code --log-rotation-config-json}.
 *
 * @param maxBytes a file that would grow longer is rotated
 * @param maxAgeDays older backups are deleted; 0 = never
 * @param maxBackups number of backups to keep; 0 = all
 * @param localTime whether their names use local time, not UTC
 * @param compress whether they are compressed with gzip
 */
public record LogRotation(long maxBytes, int maxAgeDays, int maxBackups, boolean localTime, boolean compress) {
    public static final String DEFAULT_JSON =
            "{\"maxsize\":100,\"maxage\":0,\"maxbackups\":0," + "\"localtime\":false,\"compress\":false}";

    private static final long MEGABYTE = 1024 * 1024;
    private static final int MEGABYTES_DEFAULT = 100;
    private static final List<String> STREAMS = List.of("stderr", "stdout");

    /** @throws IllegalArgumentException in etcd's words */
    public static LogRotation parse(String json) {
        JsonNode root;
        try {
            root = new ObjectMapper().readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "improperly formatted log rotation config: " + e.getOriginalMessage(), e);
        }
        if (!root.isObject()) {
            throw new IllegalArgumentException("improperly formatted log rotation config: not an object: " + json);
        }
        LogRotation rotation = new LogRotation(MEGABYTES_DEFAULT * MEGABYTE, 0, 0, false, false);
        for (Iterator<Map.Entry<String, JsonNode>> fields = root.properties().iterator(); fields.hasNext(); ) {
            Map.Entry<String, JsonNode> field = fields.next();
            if (!field.getValue().isNull()) {
                rotation = rotation.with(field.getKey().toLowerCase(Locale.ROOT), field.getValue());
            }
        }
        return rotation;
    }

    private LogRotation with(String key, JsonNode value) {
        return switch (key) {
            case "maxsize" -> {
                int megabytes = number(key, value);
                yield new LogRotation(
                        (megabytes == 0 ? MEGABYTES_DEFAULT : megabytes) * MEGABYTE,
                        maxAgeDays,
                        maxBackups,
                        localTime,
                        compress);
            }
            case "maxage" -> new LogRotation(maxBytes, number(key, value), maxBackups, localTime, compress);
            case "maxbackups" -> new LogRotation(maxBytes, maxAgeDays, number(key, value), localTime, compress);
            case "localtime" -> new LogRotation(maxBytes, maxAgeDays, maxBackups, bool(key, value), compress);
            case "compress" -> new LogRotation(maxBytes, maxAgeDays, maxBackups, localTime, bool(key, value));
            default -> this; // Go ignores unknown fields too
        };
    }

    private static int number(String key, JsonNode value) {
        if (!value.canConvertToLong() || !value.isIntegralNumber()) {
            throw invalid(key, value, "a whole number");
        }
        return (int) Math.max(0, Math.min(value.asLong(), Integer.MAX_VALUE));
    }

    private static boolean bool(String key, JsonNode value) {
        if (!value.isBoolean()) {
            throw invalid(key, value, "true or false");
        }
        return value.asBoolean();
    }

    private static IllegalArgumentException invalid(String key, JsonNode value, String expected) {
        return new IllegalArgumentException(
                "invalid log rotation config: " + key + ": " + value + " (expected: " + expected + ")");
    }

    /** Only one file can be rotated. As in etcd, both streams together pass without a file. */
    public static void requireOneFile(List<String> outputs) {
        long files = outputs.stream().filter(Predicate.not(STREAMS::contains)).count();
        if (files > 1 || files == 0 && outputs.size() == 1) {
            throw new IllegalArgumentException(
                    "--log-outputs requires a single file path when --log-rotate-config-json is defined");
        }
    }
}
