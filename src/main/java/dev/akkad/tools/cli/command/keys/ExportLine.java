package dev.akkad.tools.cli.command.keys;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** One line of an export, a JSON object: the header, a key, or the final key count. Bytes are in base64. */
record ExportLine(Map<String, String> fields) {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    static String header(long revision, ByteString prefix) {
        return "{\"revision\":" + revision + ",\"prefix\":\"" + base64(prefix) + "\",\"counted\":true}\n";
    }

    static String key(KeyValue keyValue) {
        return "{\"key\":\"" + base64(keyValue.getKey()) + "\",\"value\":\"" + base64(keyValue.getValue())
                + "\",\"create_revision\":" + keyValue.getCreateRevision() + ",\"mod_revision\":"
                + keyValue.getModRevision() + ",\"version\":" + keyValue.getVersion() + ",\"lease\":"
                + keyValue.getLease() + "}\n";
    }

    static String count(long keys) {
        return "{\"keys\":" + keys + "}\n";
    }

    private static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** @throws IllegalArgumentException if the line is not a header, a key or a count */
    static ExportLine parse(String text) {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = JSON.createParser(text)) {
            boolean isObject = json.nextToken() == JsonToken.START_OBJECT;
            while (isObject && json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                if (json.nextToken().isScalarValue() && json.currentToken() != JsonToken.VALUE_NULL) {
                    fields.put(name, json.getText());
                }
                json.skipChildren();
            }
            ExportLine line = new ExportLine(fields);
            if (json.nextToken() == null && (line.isKey() || line.isHeader() || line.isCount())) {
                return line;
            }
        } catch (IOException e) {
            // Rejected below.
        }
        throw new IllegalArgumentException("not a line of an export file");
    }

    boolean isKey() {
        return !fields.getOrDefault("key", "").isEmpty() && fields.containsKey("value");
    }

    boolean isHeader() {
        return fields.containsKey("revision") && fields.containsKey("prefix");
    }

    boolean isCount() {
        return fields.containsKey("keys");
    }

    /** Whether this header announces a final count. Exports of the first release have none. */
    boolean promisesCount() {
        return "true".equals(fields.get("counted"));
    }

    /** Compared as text, because tools that store numbers as doubles may have rounded the id. */
    boolean hasLease() {
        return !fields.getOrDefault("lease", "0").equals("0");
    }

    ByteString bytes(String field) {
        return ByteString.copyFrom(Base64.getDecoder().decode(fields.getOrDefault(field, "")));
    }

    long number(String field) {
        return Long.parseLong(fields.getOrDefault(field, "0"));
    }
}
