package dev.akkad.machine.storage;

/**
 * A hash of everything except the keys (leases, alarms, users, roles and members) after the entry at {@code index} was
 * applied. Equal on all members at the same index.
 */
public record StateHash(long index, long hash) {
    /** No hash available. */
    public static final StateHash NONE = new StateHash(0, 0);
}
