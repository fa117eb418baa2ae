package dev.akkad.machine.heap;

import dev.akkad.auth.Accounts;
import dev.akkad.auth.Role;
import dev.akkad.auth.User;
import dev.akkad.lease.Leases;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.mvcc.IndexSize;
import dev.akkad.mvcc.Keyspace;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The account of what lasts on the heap: keys, their history, leases and users. Any thread may read it. */
public final class HeapAccount {
    /** A lease in the machine, in both copies of its bucket, and in the leader's timers. */
    static final int LEASE_BYTES = 520;

    /** The same for its checkpoint, which the leader writes without admission. */
    private static final int CHECKPOINT_BYTES = 560;

    /** What an expiry takes for a key, beyond what it frees: the tombstone's place in its table. */
    static final int EXPIRY_BYTES = 16;

    /** A user, a role, or a grant of one to the other. Its names count in addition. */
    static final int ACCOUNT_BYTES = 400;

    /** A name is on the heap in its object, and in both copies of its bucket. */
    private static final long COPIES_OF_NAME = 3;

    // An item in the list of a user or of a role takes less than an account, because it has no record of its own.
    private static final long USER_ROLE_BYTES = ACCOUNT_BYTES / 8;
    private static final long PERMISSION_BYTES = ACCOUNT_BYTES / 2;

    /** A permission in the merged rights, which are cached for each combination of roles. */
    private static final int RIGHT_BYTES = 80;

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
    public void update(Accounts accounts) {
        if (accounts != weighed) {
            weighed = accounts;
            accountsBytes = weigh(accounts);
        }
        IndexSize index = keyspace.indexSize();
        long checkpointBytes = checkpointsLeases ? (long) CHECKPOINT_BYTES * leases.size() : 0;
        balance = new Balance(
                index,
                index.treeBytes() + index.historyBytes() + weigh(leases) + accountsBytes,
                index.slackBytes() + EXPIRY_BYTES * leases.attachedKeys() + checkpointBytes);
    }

    private static long weigh(Leases leases) {
        return (long) LEASE_BYTES * leases.size() + leases.attachedBytes();
    }

    private static long weigh(Accounts accounts) {
        long bytes = 0;
        for (User user : accounts.users()) {
            bytes += ACCOUNT_BYTES
                    + COPIES_OF_NAME * user.encode().length()
                    + USER_ROLE_BYTES * user.roles().size();
        }
        for (List<String> roles :
                accounts.users().stream().map(User::roles).distinct().toList()) {
            bytes += RIGHT_BYTES
                    * roles.stream()
                            .map(accounts::role)
                            .filter(Objects::nonNull)
                            .mapToLong(role -> role.permissions().size())
                            .sum();
        }
        for (Role role : accounts.roles()) {
            bytes += ACCOUNT_BYTES
                    + COPIES_OF_NAME * role.encode().length()
                    + PERMISSION_BYTES * role.permissions().size();
        }
        return bytes;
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

    public HeapCosts costs() {
        return new HeapCosts(keyspace, balance.index());
    }
}
