package dev.akkad.embed.sim;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A small client that tells the truth: a write whose outcome is not known throws {@link UnknownOutcome}, and is not
 * tried again. Reads and watches, which change nothing, go on at another member by themselves.
 */
public interface Etcd {
    /** Null = absent. */
    @Nullable
    Entry get(String key);

    /** In the order of the keys. */
    List<Entry> list(String prefix);

    /** The store's revision at the calling thread's last read or write; 0 before its first. Watch from the next. */
    long revision();

    /** Returns the revision of the write. */
    long put(String key, String value);

    /** @param revision that the key must stand at, 0 = absent */
    boolean putIf(String key, long revision, String value);

    boolean deleteIf(String key, long revision);

    /** @param ttl rounded up to seconds; the cluster may raise a short one */
    Lease lease(Duration ttl);

    /** @param revision the first to deliver, 0 = the next */
    Changes watch(String prefix, long revision);

    /** It lives only as long as {@link #keepAlive} is called. */
    interface Lease extends AutoCloseable {
        /** Puts a key that goes with the lease, and returns the revision of the write. */
        long put(String key, String value);

        /** Renews it once. Throws {@link Refused} if it has ended. */
        void keepAlive();

        /** Tries once to revoke it; if that fails, it runs out. */
        @Override
        void close();
    }

    /** A watch. */
    interface Changes extends AutoCloseable {
        /** Waits for the changes of one revision. Throws {@link Refused} if they have been compacted. */
        List<Entry> next();

        @Override
        void close();
    }

    /** A key as one revision left it; version 0 = deleted. */
    record Entry(String key, String value, long created, long revision, long version) {}

    /** It may have been done, or not, and it may still be done later. */
    final class UnknownOutcome extends RuntimeException {
        public UnknownOutcome(String reason) {
            super(reason);
        }
    }

    /** It was not done; the message is etcd's. */
    final class Refused extends RuntimeException {
        public Refused(String reason) {
            super(reason);
        }
    }
}
