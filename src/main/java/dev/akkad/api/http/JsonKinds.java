package dev.akkad.api.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;

/** Rejects non-strings in bytes fields; protobuf's parser would decode the number {@code 1234} as base64. */
final class JsonKinds {
    private JsonKinds() {}

    static void check(Descriptor type, String json) throws InvalidProtocolBufferException {
        try (JsonParser parser = JsonObjects.JSON.createParser(json)) {
            parser.nextToken();
            message(type, parser);
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
    }

    private static void message(Descriptor type, JsonParser parser) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            for (FieldDescriptor field : type.getFields()) {
                if (field.getName().equals(name) || field.getJsonName().equals(name)) {
                    value(field, parser);
                }
            }
            parser.skipChildren();
        }
    }

    private static void value(FieldDescriptor field, JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_ARRAY && field.isRepeated()) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                value(field, parser);
                parser.skipChildren();
            }
        } else if (token == JsonToken.START_OBJECT && field.getJavaType() == JavaType.MESSAGE) {
            message(field.getMessageType(), parser);
        } else if (field.getJavaType() == JavaType.BYTE_STRING
                && token != JsonToken.VALUE_STRING
                && token != JsonToken.VALUE_NULL) {
            throw new IOException(
                    "proto: invalid value for bytes field " + field.getJsonName() + ": " + parser.getText());
        }
    }
}
