package dev.akkad.machine.heap;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.Role;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.mvcc.IndexSize;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.storage.MachineStore;
import org.jspecify.annotations.Nullable;

/** The account of what lasts on the heap: keys, their history, leases, users and alarms. Any thread may read it. */
public final class HeapAccount {
    /** A lease in the machine, in both copies of its bucket, and in the leader's timers. */
    static final int LEASE_BYTES = 520;

    /** The record of its owner, in both copies of its bucket. */
    static final int OWNER_BYTES = 260;

    public static final int OWNED_LEASE_BYTES = LEASE_BYTES + OWNER_BYTES;

    /** The same for its checkpoint, which the leader writes without admission. */
    private static final int CHECKPOINT_BYTES = 560;

    /** What an expiry takes for a key, beyond what it frees: the tombstone's place in its table. */
    static final int EXPIRY_BYTES = 16;

    /** A user or a role, with the role's place among the cached rights. Its names count in addition. */
    private static final int ACCOUNT_BYTES = 450;

    /** An alarm in its list, and in both copies of its bucket. */
    static final int ALARM_BYTES = 240;

    /** A record is on the heap as it is encoded, and as objects, whose strings may take two bytes for each. */
    private static final long COPIES_OF_RECORD = 3;

    /** Its own name is also its key in both copies of its bucket. */
    private static final long COPIES_OF_KEY = 2;

    // An item in the list of a user or of a role takes less than an account, because it has no record of its own.
    private static final long USER_ROLE_BYTES = 50;
    private static final long PERMISSION_BYTES = 200;

    /**
     * All but the store's part, which also changes between two batches.
     *
     * @param reservedBytes what must stay free for changes that nobody can refuse
     */
    private record Balance(IndexSize index, long heldBytes, long reservedBytes) {}

    private final MachineStore store;
    private final Keyspace keyspace;
    private final Leases leases;
    private final boolean checkpointsLeases;
    private volatile Balance balance = new Balance(new IndexSize(0, 0, 0), 0, 0);

    // Applying thread only.
    private @Nullable Accounts weighed;
    private long accountsBytes;

    public HeapAccount(MachineStore store, Keyspace keyspace, Leases leases, boolean checkpointsLeases) {
        this.store = store;
        this.keyspace = keyspace;
        this.leases = leases;
        this.checkpointsLeases = checkpointsLeases;
    }

    /** Call on the applying thread, after each batch. */
    public void update(Accounts accounts, int alarms) {
        if (accounts != weighed) {
            weighed = accounts;
            accountsBytes = weigh(accounts);
        }
        IndexSize index = keyspace.indexSize();
        long checkpointBytes = checkpointsLeases ? (long) CHECKPOINT_BYTES * leases.size() : 0;
        balance = new Balance(
                index,
                index.treeBytes() + index.historyBytes() + weigh(leases) + accountsBytes + (long) ALARM_BYTES * alarms,
                index.slackBytes() + EXPIRY_BYTES * leases.attachedKeys() + checkpointBytes);
    }

    private static long weigh(Leases leases) {
        return weighWithoutKeys(leases) + leases.attachedBytes();
    }

    private static long weighWithoutKeys(Leases leases) {
        return (long) OWNED_LEASE_BYTES * leases.size() - OWNER_BYTES * leases.heldBy("");
    }

    private static long weigh(Accounts accounts) {
        long bytes = 0;
        for (User user : accounts.users()) {
            bytes += weigh(user.name(), user.encode())
                    + USER_ROLE_BYTES * user.roles().size();
        }
        for (Role role : accounts.roles()) {
            bytes += weigh(role.name(), role.encode())
                    + PERMISSION_BYTES * role.permissions().size();
        }
        for (Tenant tenant : accounts.tenants()) {
            bytes += weigh(tenant.name(), tenant.encode());
        }
        return bytes;
    }

    static long weigh(String name, Bytes record) {
        return ACCOUNT_BYTES + COPIES_OF_KEY * Bytes.utf8(name).length() + COPIES_OF_RECORD * record.length();
    }

    /** What counts towards the limit: all that is held, and {@link #reservedBytes}. */
    public long bytes() {
        Balance seen = balance;
        return seen.heldBytes() + seen.reservedBytes() + store.heapBytes();
    }

    /** The part that is not in use yet: for expiries, checkpoints, and copies of the longest histories. */
    public long reservedBytes() {
        return balance.reservedBytes();
    }

    /** What all leases take, without their keys. */
    public long leaseBytes() {
        return weighWithoutKeys(leases);
    }

    /** The same for those of one owner. */
    public long leaseBytesOf(String owner) {
        return leases.heldBy(owner) * (owner.isEmpty() ? LEASE_BYTES : OWNED_LEASE_BYTES);
    }

    public HeapCosts costs() {
        return new HeapCosts(keyspace, balance.index());
    }
}
