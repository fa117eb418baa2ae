package dev.akkad.machine;

import dev.akkad.machine.lease.Lease;

/** A lease granted or revoked by an entry; the lease timers follow these. */
public sealed interface LeaseChange {
    /** The lease id. */
    long id();

    record Granted(Lease lease) implements LeaseChange {
        @Override
        public long id() {
            return lease.id();
        }
    }

    record Revoked(long id) implements LeaseChange {}
}
