package dev.akkad.member.client.auth;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.akkad.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * bcrypt in etcd's variant, {@code $2a$}, so that hashes can be migrated in both directions. Hashing and matching take
 * tens of milliseconds of processor time at the default cost: never call them on an event loop.
 */
public final class Passwords {
    /** Longest password that can be set, in bytes of UTF-8. */
    public static final int BYTES_MAX = 72;

    private static final int SALT_BYTES = 16;
    /** Appends no zero byte: {@link #key} does, as Go does. The library's own way would truncate a 72-byte password. */
    private static final BCrypt.Version GO = new BCrypt.Version(
            BCrypt.Version.VERSION_2A.versionIdentifier,
            true,
            false,
            BYTES_MAX,
            BCrypt.Version.VERSION_2A.formatter,
            BCrypt.Version.VERSION_2A.parser);

    private Passwords() {}

    public static boolean isTooLong(String password) {
        return password.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX;
    }

    /** @param random a cryptographically secure generator, for the salt */
    public static Bytes hash(String password, int cost, RandomGenerator random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return Bytes.wrap(BCrypt.with(GO).hash(cost, salt, key(password)));
    }

    /** Also false if {@code hash} is not a bcrypt hash. */
    public static boolean match(String password, Bytes hash) {
        return !hash.isEmpty() && BCrypt.verifyer(GO).verify(key(password), hash.unsafeArray()).verified;
    }

    /** A hash that matches no known password, and takes as long to verify as any other of this cost. */
    public static Bytes unmatched(int cost) {
        return Bytes.utf8("$2a$" + (cost < 10 ? "0" : "") + cost + "$" + ".".repeat(53));
    }

    /** The input of Go's bcrypt: the password and a zero byte, truncated to 72 bytes. */
    private static byte[] key(String password) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        return Arrays.copyOf(bytes, Math.min(bytes.length + 1, BYTES_MAX));
    }
}
