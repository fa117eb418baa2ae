package dev.akkad.machine.storage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.RevisionStore;
import org.jspecify.annotations.Nullable;

/**
 * The machine's persistent state: revisions, and small records in named buckets.
 *
 * <p>Everything staged between two {@link #applied} calls is one batch. Batches become durable atomically and in order,
 * so the disk always holds an exact prefix of the log. Staged records are visible to reads immediately.
 */
public interface MachineStore extends RevisionStore {
    /** The buckets of etcd's database, except that of the revisions. */
    enum Bucket {
        META("meta"),
        LEASE("lease"),
        ALARM("alarm"),
        MEMBERS("members"),
        MEMBERS_REMOVED("members_removed"),
        CLUSTER("cluster"),
        AUTH("auth"),
        AUTH_USERS("authUsers"),
        AUTH_ROLES("authRoles");

        /** etcd's name for the bucket of the revisions, which {@link RevisionStore} holds. */
        public static final String REVISIONS_NAME = "key";

        private final String etcdName;

        Bucket(String etcdName) {
            this.etcdName = etcdName;
        }

        public String etcdName() {
            return etcdName;
        }
    }

    void put(Bucket bucket, Bytes key, Bytes value);

    void delete(Bucket bucket, Bytes key);

    @Nullable
    Bytes get(Bucket bucket, Bytes key);

    /** Visits a bucket in ascending key order until the visitor returns false. */
    void scan(Bucket bucket, Visitor visitor);

    /** Ends the batch: everything staged before is the effect of entries up to {@code index}. */
    void applied(long index, long term);

    /** Index of the last entry whose effect is staged or durable, 0 = none. */
    long appliedIndex();

    long appliedTerm();

    /** Bytes of all records, never 0: those in use, plus deleted ones known to be still on disk. */
    long sizeBytes();

    long sizeInUseBytes();

    /** What the store keeps on the heap to find its revisions, and for the tombstones that it has yet to write. */
    default long heapBytes() {
        return 0;
    }

    /**
     * Frees what it can of its heap, because another store is about to replace it. Revisions and leases are gone then.
     */
    default void release() {}

    /** Receives one record. */
    @FunctionalInterface
    interface Visitor {
        /** @return whether to go on */
        boolean visit(Bytes key, Bytes value);
    }
}
