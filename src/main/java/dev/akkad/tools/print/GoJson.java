package dev.akkad.tools.print;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import dev.akkad.base.JsonStrings;
import dev.akkad.base.input.GoText;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/**
 * JSON as Go's encoding/json writes etcd's messages. Unlike the gateway's JSON, integers and enums are numbers, and a
 * oneof field is wrapped in an object of its own.
 */
public final class GoJson {
    private static final Set<String> IDS = Set.of("cluster_id", "member_id", "ID");

    private final StringBuilder text = new StringBuilder();

    private final boolean hexIds;

    private GoJson(boolean hexIds) {
        this.hexIds = hexIds;
    }

    public static String of(Message message) {
        return of(message, false);
    }

    /** @param hexIds whether cluster and member ids are written as hexadecimal strings */
    static String of(Message message, boolean hexIds) {
        GoJson json = new GoJson(hexIds);
        json.message(message);
        return json.text.toString();
    }

    static String bytes(ByteString value) {
        return '"' + Base64.getEncoder().encodeToString(value.toByteArray()) + '"';
    }

    private void message(Message message) {
        text.append('{');
        int start = text.length();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            OneofDescriptor oneof = field.getRealContainingOneof();
            boolean isSet = field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : isSet(message, field);
            if (!isSet) {
                continue;
            }
            if (text.length() > start) {
                text.append(',');
            }
            if (oneof != null) {
                String name = oneof.getName();
                text.append('"')
                        .append(Character.toUpperCase(name.charAt(0)))
                        .append(name, 1, name.length())
                        .append("\":{");
            }
            text.append('"').append(field.getName()).append("\":");
            field(message, field);
            text.append(oneof == null ? "" : "}");
        }
        text.append('}');
    }

    private static boolean isSet(Message message, FieldDescriptor field) {
        return field.hasPresence()
                ? message.hasField(field)
                : !message.getField(field).equals(field.getDefaultValue());
    }

    private void field(Message message, FieldDescriptor field) {
        if (!field.isRepeated()) {
            value(field, message.getField(field));
            return;
        }
        text.append('[');
        List<?> values = (List<?>) message.getField(field);
        for (int i = 0; i < values.size(); i++) {
            text.append(i == 0 ? "" : ",");
            value(field, values.get(i));
        }
        text.append(']');
    }

    private void value(FieldDescriptor field, Object value) {
        if (value instanceof Message inner) {
            message(inner);
        } else if (value instanceof ByteString bytes) {
            text.append(bytes(bytes));
        } else if (value instanceof String string) {
            text.append(JsonStrings.quoteAsGo(string));
        } else if (value instanceof EnumValueDescriptor constant) {
            text.append(constant.getNumber());
        } else if (hexIds && IDS.contains(field.getName())) {
            text.append(JsonStrings.quoteAsGo(GoText.hex((Long) value)));
        } else {
            switch (field.getType()) {
                case UINT64, FIXED64 -> text.append(Long.toUnsignedString((Long) value));
                case UINT32, FIXED32 -> text.append(Integer.toUnsignedString((Integer) value));
                default -> text.append(value);
            }
        }
    }
}
