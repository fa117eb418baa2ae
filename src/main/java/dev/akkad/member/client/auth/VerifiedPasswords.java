package dev.akkad.member.client.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.Bytes;
import dev.akkad.store.level.Checksums;
import java.security.MessageDigest;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/**
 * Spares bcrypt for a password that has matched the same hash within the last minute. After a restart, thousands of
 * clients log in with the same few passwords, and their keep-alives wait for that.
 *
 * <p>It keeps a digest of the password, salted with the stored hash. A changed password has another hash, so nothing
 * remembered applies to it. A wrong guess always costs a whole bcrypt. Thread-safe.
 */
public final class VerifiedPasswords {
    static final long KEPT_MILLIS = 60_000;
    static final int KEPT_MAX = 1_024;

    private record Verified(Bytes digest, long atMillis) {}

    private final BiPredicate<String, Bytes> bcrypt;
    private final LongSupplier millis;

    /** By hash, oldest first. */
    private final Map<Bytes, Verified> verified = new LinkedHashMap<>();

    /** @param bcrypt such as {@link Passwords#match} */
    public VerifiedPasswords(BiPredicate<String, Bytes> bcrypt, LongSupplier millis) {
        this.bcrypt = bcrypt;
        this.millis = millis;
    }

    public boolean match(String password, Bytes hash) {
        Bytes digest = digest(password, hash);
        if (isRemembered(hash, digest)) {
            return true;
        }
        boolean matches = bcrypt.test(password, hash);
        if (matches) {
            remember(hash, digest);
        }
        return matches;
    }

    /** Call this regularly: whoever reads a dump of the heap can guess against a digest far faster than bcrypt. */
    public synchronized void forgetExpired() {
        long now = millis.getAsLong();
        for (Iterator<Verified> all = verified.values().iterator();
                all.hasNext() && now - all.next().atMillis() >= KEPT_MILLIS; ) {
            all.remove();
        }
    }

    private synchronized boolean isRemembered(Bytes hash, Bytes digest) {
        forgetExpired();
        Verified known = verified.get(hash);
        return known != null && MessageDigest.isEqual(known.digest().unsafeArray(), digest.unsafeArray());
    }

    private synchronized void remember(Bytes hash, Bytes digest) {
        verified.remove(hash);
        if (verified.size() == KEPT_MAX) {
            verified.remove(verified.keySet().iterator().next());
        }
        verified.put(hash, new Verified(digest, millis.getAsLong()));
    }

    private static Bytes digest(String password, Bytes hash) {
        MessageDigest sha = Checksums.sha256();
        sha.update(hash.unsafeArray());
        return Bytes.wrap(sha.digest(password.getBytes(UTF_8)));
    }
}
