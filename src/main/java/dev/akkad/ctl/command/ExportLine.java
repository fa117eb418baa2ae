package dev.akkad.ctl.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.ByteString;
import dev.akkad.wire.pb.mvccpb.KeyValue;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** One line of an export, a JSON object: the head, a key, or the count that ends the file. Bytes are in base64. */
record ExportLine(Map<String, String> fields) {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    static String head(long revision, ByteString prefix) {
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

    /** @throws IllegalArgumentException for what is none of the three */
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
            if (json.nextToken() == null && (line.isKey() || line.isHead() || line.isCount())) {
                return line;
            }
        } catch (IOException e) {
            // Below.
        }
        throw new IllegalArgumentException("no key and value as export writes them");
    }

    boolean isKey() {
        return !fields.getOrDefault("key", "").isEmpty() && fields.containsKey("value");
    }

    boolean isHead() {
        return fields.containsKey("revision") && fields.containsKey("prefix");
    }

    boolean isCount() {
        return fields.containsKey("keys");
    }

    /** Of a head: whether the file ends with a count. Those of the first release do not. */
    boolean promisesCount() {
        return "true".equals(fields.get("counted"));
    }

    /** Not read as a number: tools that keep numbers as doubles round it. */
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
