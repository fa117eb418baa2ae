package dev.akkad.tools.training.member;

import java.nio.charset.StandardCharsets;

/**
 * A request of a training run. It is encoded by hand, because protobuf's builders of requests would fill the class-data
 * archive with classes that no member uses.
 *
 * @param path the gRPC method
 * @param request the protobuf bytes, as characters
 */
record TrainingCall(String path, String request) {
    private static final String SERVICES = "/etcdserverpb.";
    private static final int MOD_REVISION = 2;
    private static final int EQUAL = 0;
    private static final int GREATER = 1;

    byte[] bytes() {
        return request.getBytes(StandardCharsets.ISO_8859_1);
    }

    static TrainingCall of(String method, String request) {
        return new TrainingCall(SERVICES + method, request);
    }

    static TrainingCall put(String key, String value) {
        return of("KV/Put", field(1, key) + field(2, value));
    }

    static TrainingCall get(String key) {
        return of("KV/Range", field(1, key));
    }

    /** The first page of a list. */
    static TrainingCall list(String prefix) {
        return of("KV/Range", range(prefix) + number(3, 5));
    }

    static TrainingCall count(String prefix) {
        return of("KV/Range", range(prefix) + number(9, 1));
    }

    static TrainingCall deleteRange(String key) {
        return of("KV/DeleteRange", field(1, key));
    }

    /** An API server's create; {@code lease} 0 = none. */
    static TrainingCall create(String key, String value, long lease) {
        return txn(key, EQUAL, field(2, field(1, key) + field(2, value) + number(3, lease)));
    }

    /** An API server's update. Responses are not read, so it asks for any revision instead of the last one. */
    static TrainingCall update(String key, String value) {
        return txn(key, GREATER, field(2, field(1, key) + field(2, value)));
    }

    /** An API server's delete, with the condition of {@link #update}. */
    static TrainingCall delete(String key) {
        return txn(key, GREATER, field(3, field(1, key)));
    }

    static TrainingCall compact(long revision) {
        return of("KV/Compact", number(1, revision));
    }

    /** An API server's watch: with previous values and progress notifications. */
    static TrainingCall watch(String prefix, long revision) {
        return of("Watch/Watch", field(1, range(prefix) + number(3, revision) + number(4, 1) + number(6, 1)));
    }

    /** A further request on the stream of {@link #watch}. */
    static TrainingCall progress() {
        return of("Watch/Watch", field(3, ""));
    }

    static TrainingCall grant(long lease, long seconds) {
        return of("Lease/LeaseGrant", number(1, seconds) + number(2, lease));
    }

    /** @param method one that takes nothing but the lease */
    static TrainingCall onLease(String method, long lease) {
        return of("Lease/" + method, number(1, lease));
    }

    /** Compares the key's mod revision with 0, and reads the key if that fails. */
    private static TrainingCall txn(String key, int result, String operation) {
        String compare = number(1, result) + number(2, MOD_REVISION) + field(3, key) + number(6, 0);
        return of("KV/Txn", field(1, compare) + field(2, operation) + field(3, field(1, field(1, key))));
    }

    /** @param prefix ends with a slash, which the digit 0 follows */
    private static String range(String prefix) {
        return field(1, prefix) + field(2, prefix.substring(0, prefix.length() - 1) + "0");
    }

    private static String field(int number, String bytes) {
        return varint(number << 3 | 2) + varint(bytes.length()) + bytes;
    }

    private static String number(int number, long value) {
        return varint(number << 3) + varint(value);
    }

    private static String varint(long value) {
        return value < 0x80 ? String.valueOf((char) value) : (char) (value & 0x7f | 0x80) + varint(value >>> 7);
    }
}
