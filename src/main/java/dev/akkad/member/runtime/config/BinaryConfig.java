package dev.akkad.member.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValueFactory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A resolved configuration as tagged values, which the interpreter reads far sooner than text. */
public final class BinaryConfig {
    private BinaryConfig() {}

    /** The same configuration gives the same bytes. */
    public static byte[] encode(Config config) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        write(config.root().unwrapped(), new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    public static Config decode(byte[] bytes) throws IOException {
        Object root = read(new DataInputStream(new ByteArrayInputStream(bytes)));
        return ((ConfigObject) ConfigValueFactory.fromAnyRef(root, "akkad.jar")).toConfig();
    }

    private static void write(@Nullable Object value, DataOutputStream out) throws IOException {
        if (value instanceof Map<?, ?> map) {
            out.write('{');
            out.writeInt(map.size());
            for (Map.Entry<?, ?> entry : new TreeMap<>(map).entrySet()) {
                out.writeUTF((String) entry.getKey());
                write(entry.getValue(), out);
            }
        } else if (value instanceof List<?> list) {
            out.write('[');
            out.writeInt(list.size());
            for (Object element : list) {
                write(element, out);
            }
        } else if (value instanceof String text) {
            out.write('"');
            out.writeUTF(text);
        } else if (value instanceof Double fraction) {
            out.write('D');
            out.writeDouble(fraction);
        } else if (value instanceof Integer number) {
            out.write('I');
            out.writeInt(number);
        } else if (value instanceof Long number) {
            out.write('J');
            out.writeLong(number);
        } else if (value instanceof Boolean flag) {
            out.write('Z');
            out.writeBoolean(flag);
        } else {
            out.write('N');
        }
    }

    private static @Nullable Object read(DataInputStream in) throws IOException {
        int tag = in.readByte();
        return switch (tag) {
            case '{' -> readMap(in);
            case '[' -> readList(in);
            case '"' -> in.readUTF();
            case 'D' -> in.readDouble();
            case 'I' -> in.readInt();
            case 'J' -> in.readLong();
            case 'Z' -> in.readBoolean();
            case 'N' -> null;
            default -> throw new IOException("unknown tag " + tag);
        };
    }

    private static Object readMap(DataInputStream in) throws IOException {
        Map<String, @Nullable Object> map = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            map.put(in.readUTF(), read(in));
        }
        return map;
    }

    private static Object readList(DataInputStream in) throws IOException {
        List<@Nullable Object> list = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            list.add(read(in));
        }
        return list;
    }
}
