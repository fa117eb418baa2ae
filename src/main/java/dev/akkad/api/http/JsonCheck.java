package dev.akkad.api.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.machine.wire.MessageShape;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/**
 * Reads a request once without building anything, and stops at what protobuf's parser would let pass: JSON that is not
 * strict, a number in place of base64, or a transaction with too many operations.
 */
final class JsonCheck {
    /** Strings may be as long as their object. A table of names would keep those that clients make up. */
    static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private final JsonParser parser;
    private final int opsMax;

    private JsonCheck(JsonParser parser, int opsMax) {
        this.parser = parser;
        this.opsMax = opsMax;
    }

    /** Returns false if it has too many operations. */
    static boolean passes(Descriptor type, ByteString json, int opsMax) throws InvalidProtocolBufferException {
        if (!json.isValidUtf8()) {
            throw new InvalidProtocolBufferException("proto: invalid UTF-8");
        }
        // A reader has a buffer of 8 KiB, which a short text does not need.
        try (JsonParser parser = json.size() < 8192
                ? JSON.createParser(json.toStringUtf8())
                : JSON.createParser(new InputStreamReader(json.newInput(), StandardCharsets.UTF_8))) {
            parser.nextToken();
            return new JsonCheck(parser, opsMax).message(type);
        } catch (JsonProcessingException e) {
            throw new InvalidProtocolBufferException(e.getOriginalMessage());
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
    }

    private boolean message(Descriptor type) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            for (FieldDescriptor field : type.getFields()) {
                if ((field.getName().equals(name) || field.getJsonName().equals(name)) && !value(field)) {
                    return false;
                }
            }
            parser.skipChildren();
        }
        return true;
    }

    private boolean value(FieldDescriptor field) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_ARRAY && field.isRepeated()) {
            for (int count = 1; parser.nextToken() != JsonToken.END_ARRAY; count++) {
                if ((count > opsMax && MessageShape.holdsOps(field)) || !value(field)) {
                    return false;
                }
                parser.skipChildren();
            }
        } else if (token == JsonToken.START_OBJECT && field.getJavaType() == JavaType.MESSAGE) {
            return message(field.getMessageType());
        } else if (field.getJavaType() == JavaType.BYTE_STRING
                && token != JsonToken.VALUE_STRING
                && token != JsonToken.VALUE_NULL) {
            throw new IOException(
                    "proto: invalid value for bytes field " + field.getJsonName() + ": " + parser.getText());
        }
        return true;
    }
}
