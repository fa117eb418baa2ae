package dev.akkad.machine.auth;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;

/**
 * A prefix with limits. etcd has no such record, and ignores it in the bucket {@code auth}, where it travels with every
 * snapshot.
 *
 * @param hasUser whether the user of the same name was made for this tenant, and so is removed with it
 * @param hasRole the same for the role
 */
public record Tenant(String name, Bytes prefix, Amounts limits, boolean hasUser, boolean hasRole) {
    /** The name follows this in the key of the record. */
    public static final Bytes KEY_PREFIX = Bytes.utf8("akkad_tenant/");

    private static final int NAME = 1;
    private static final int PREFIX = 2;
    private static final int BYTES = 3;
    private static final int KEYS = 4;
    private static final int LEASES = 5;
    private static final int HAS_USER = 6;
    private static final int HAS_ROLE = 7;

    public Tenant withLimits(Amounts changed) {
        return new Tenant(name, prefix, changed, hasUser, hasRole);
    }

    public Tenant owning(boolean ownsUser, boolean ownsRole) {
        return new Tenant(name, prefix, limits, ownsUser, ownsRole);
    }

    /** A limit on leases goes on holding for a user of its name that root has deleted and added again. */
    public boolean countsLeases() {
        return hasUser || limits.leases() != Amounts.UNLIMITED;
    }

    public Bytes key() {
        return Bytes.utf8(KEY_PREFIX.utf8() + name);
    }

    public Bytes encode() {
        return new ProtoWriter(64)
                .bytes(NAME, Bytes.utf8(name))
                .bytes(PREFIX, prefix)
                .varint(BYTES, limits.bytes())
                .varint(KEYS, limits.keys())
                .varint(LEASES, limits.leases())
                .varint(HAS_USER, hasUser ? 1 : 0)
                .varint(HAS_ROLE, hasRole ? 1 : 0)
                .toBytes();
    }

    public static Tenant decode(Bytes encoded) {
        String name = "";
        Bytes prefix = Bytes.EMPTY;
        long[] numbers = new long[HAS_ROLE + 1];
        ProtoReader reader = new ProtoReader(encoded);
        while (reader.next()) {
            switch (reader.field()) {
                case NAME -> name = reader.string();
                case PREFIX -> prefix = reader.bytes();
                case BYTES, KEYS, LEASES, HAS_USER, HAS_ROLE -> numbers[reader.field()] = reader.varint();
                default -> reader.skip();
            }
        }
        Amounts limits = new Amounts(numbers[BYTES], numbers[KEYS], numbers[LEASES]);
        return new Tenant(name, prefix, limits, numbers[HAS_USER] != 0, numbers[HAS_ROLE] != 0);
    }
}
