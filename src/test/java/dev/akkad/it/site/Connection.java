package dev.akkad.it.site;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What the workloads ask of a client library. Every call may throw {@link Failed}. */
interface Connection extends AutoCloseable {
    Duration TIMEOUT = Duration.ofSeconds(5);
    Duration LONG_TIMEOUT = Duration.ofSeconds(20);

    /** @param value empty in the event of a delete */
    record Entry(String key, String value, long revision) {}

    record Listing(long revision, long count, List<Entry> entries) {}

    /** @param password empty to act as the user of the certificate in the folder */
    record Login(String endpoints, Path folder, String user, String password) {}

    /** A call that may or may not have taken effect. */
    final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1;

        Failed(String message) {
            super(message);
        }

        boolean says(String text) {
            return toString().contains(text);
        }
    }

    Listing list(String prefix, Duration timeout);

    /** Writes if the key has that mod revision. Returns the new revision, or else 0. */
    long swap(String key, long revision, Map<String, String> puts);

    /** Hands over each response's events on the calling thread, and ends only by an exception. */
    void watch(String prefix, long from, Consumer<List<Entry>> events);

    long grant(Duration ttl);

    void renew(long lease);

    void revoke(long lease);

    void lock(String name, long lease);

    @Override
    void close();
}
