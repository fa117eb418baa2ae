package dev.akkad.machine.auth;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;
import java.util.List;

/**
 * What a role permits on one key or an interval, stored as etcd's {@code authpb.Permission}.
 *
 * @param end empty = the single key, one zero byte = all keys from {@code key} on, else half open [key, end)
 */
public record Permission(Type type, Bytes key, Bytes end) implements Comparable<Permission> {
    /** The type's wire number. As in etcd, an unknown number is stored and permits nothing. */
    public record Type(int number) {
        public static final Type READ = new Type(0);
        public static final Type WRITE = new Type(1);
        public static final Type READWRITE = new Type(2);

        public boolean isKnown() {
            return covers(READ) || covers(WRITE);
        }

        @Override
        public String toString() {
            return isKnown() ? List.of("READ", "WRITE", "READWRITE").get(number) : Integer.toString(number);
        }

        boolean covers(Type wanted) {
            return equals(READWRITE) || equals(wanted);
        }
    }

    /** The permission that RoleGet reports for the role {@code root}. */
    public static final Permission EVERYTHING = new Permission(Type.READWRITE, Bytes.EMPTY, KeySet.OPEN_END);

    private static final int TYPE = 1;
    private static final int KEY = 2;
    private static final int END = 3;

    /** Whether it covers at least one key; etcd rejects other permissions. */
    public boolean isValid() {
        return !key.isEmpty() && (end.isEmpty() || end.equals(KeySet.OPEN_END) || key.compareTo(end) < 0);
    }

    /** Whether this permission has exactly that key and range end, regardless of its type. */
    boolean isOn(Bytes otherKey, Bytes otherEnd) {
        return key.equals(otherKey) && end.equals(otherEnd);
    }

    /** By key, then by end. */
    @Override
    public int compareTo(Permission other) {
        int byKey = key.compareTo(other.key);
        return byKey != 0 ? byKey : end.compareTo(other.end);
    }

    Bytes encode() {
        return new ProtoWriter(16 + key.length() + end.length())
                .varint(TYPE, type.number())
                .bytes(KEY, key)
                .bytes(END, end)
                .toBytes();
    }

    static Permission decode(Bytes encoded) {
        Type type = Type.READ;
        Bytes key = Bytes.EMPTY;
        Bytes end = Bytes.EMPTY;
        ProtoReader reader = new ProtoReader(encoded);
        while (reader.next()) {
            switch (reader.field()) {
                case TYPE -> type = new Type((int) reader.varint());
                case KEY -> key = reader.bytes();
                case END -> end = reader.bytes();
                default -> reader.skip();
            }
        }
        return new Permission(type, key, end);
    }
}
