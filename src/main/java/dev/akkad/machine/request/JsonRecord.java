package dev.akkad.machine.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import java.io.IOException;

/** Opens the JSON records that etcd stores. It uses Jackson's parser alone, because a mapper would slow every start. */
final class JsonRecord {
    private static final JsonFactory JSON = new JsonFactory();

    interface Reader<T> {
        T read(JsonParser fields) throws IOException;
    }

    private JsonRecord() {}

    /** @throws IllegalArgumentException if the record is damaged */
    static <T> T read(Bytes encoded, Reader<T> reader) {
        try (JsonParser in = JSON.createParser(encoded.utf8())) {
            Checks.require(in.nextToken() == JsonToken.START_OBJECT, "a record is not a JSON object");
            return reader.read(in);
        } catch (IOException e) {
            throw new IllegalArgumentException("damaged record: " + e.getMessage(), e);
        }
    }

    static String string(JsonParser in) throws IOException {
        Checks.require(in.hasToken(JsonToken.VALUE_STRING), "%s (expected: a string)", in.getText());
        return in.getText();
    }
}
