package dev.akkad.tools.print;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import dev.akkad.base.JsonOutput;
import dev.akkad.base.input.GoText;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * JSON as Go's encoding/json writes etcd's messages. Unlike the gateway's JSON, integers and enums are numbers, and a
 * oneof field is wrapped in an object of its own.
 */
public final class GoJson {
    private static final Set<String> IDS = Set.of("cluster_id", "member_id", "ID");

    private final JsonGenerator json;
    private final boolean hexIds;

    private GoJson(JsonGenerator json, boolean hexIds) {
        this.json = json;
        this.hexIds = hexIds;
    }

    public static String of(Message message) {
        return of(message, false);
    }

    /** @param hexIds whether cluster and member ids are written as hexadecimal strings */
    static String of(Message message, boolean hexIds) {
        return JsonOutput.GO.write(json -> new GoJson(json, hexIds).message(message));
    }

    static String bytes(ByteString value) {
        return JsonOutput.GO.write(json -> json.writeBinary(value.toByteArray()));
    }

    private void message(Message message) throws IOException {
        json.writeStartObject();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            Object value = message.getField(field);
            if (!isSet(message, field, value)) {
                continue;
            }
            OneofDescriptor oneof = field.getRealContainingOneof();
            if (oneof == null) {
                field(field, value);
            } else {
                String name = oneof.getName();
                json.writeObjectFieldStart(Character.toUpperCase(name.charAt(0)) + name.substring(1));
                field(field, value);
                json.writeEndObject();
            }
        }
        json.writeEndObject();
    }

    private static boolean isSet(Message message, FieldDescriptor field, Object value) {
        return field.hasPresence() ? message.hasField(field) : !value.equals(defaultOf(field));
    }

    private static Object defaultOf(FieldDescriptor field) {
        return field.isRepeated() ? List.of() : field.getDefaultValue();
    }

    private void field(FieldDescriptor field, Object value) throws IOException {
        json.writeFieldName(field.getName());
        if (!field.isRepeated()) {
            value(field, value);
            return;
        }
        json.writeStartArray();
        for (Object item : (List<?>) value) {
            value(field, item);
        }
        json.writeEndArray();
    }

    private void value(FieldDescriptor field, Object value) throws IOException {
        if (value instanceof Message inner) {
            message(inner);
        } else if (value instanceof ByteString bytes) {
            json.writeBinary(bytes.toByteArray());
        } else if (value instanceof String string) {
            json.writeString(string);
        } else if (value instanceof EnumValueDescriptor constant) {
            json.writeNumber(constant.getNumber());
        } else if (hexIds && IDS.contains(field.getName())) {
            json.writeString(GoText.hex((Long) value));
        } else {
            switch (field.getType()) {
                case UINT64, FIXED64 -> json.writeNumber(Long.toUnsignedString((Long) value));
                case UINT32, FIXED32 -> json.writeNumber(Integer.toUnsignedLong((Integer) value));
                default -> json.writeObject(value);
            }
        }
    }
}
