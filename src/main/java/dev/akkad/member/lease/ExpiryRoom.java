package dev.akkad.member.lease;

import dev.akkad.machine.Machine;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.state.DeleteRoom;
import dev.akkad.member.runtime.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The disk space that a {@link LeaseManager} has reserved for the tombstones of expired leases. */
final class ExpiryRoom {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryRoom.class);

    private final DeleteRoom deleteRoom;
    private final MachineState machineState;
    private final Clock clock;
    private final Map<Long, Runnable> reserved = new HashMap<>();

    /** The leases that were logged as too large to revoke. */
    private final Set<Long> lacking = new HashSet<>();

    ExpiryRoom(DeleteRoom deleteRoom, MachineState machineState, Clock clock) {
        this.deleteRoom = deleteRoom;
        this.machineState = machineState;
        this.clock = clock;
    }

    /** Returns whether the lease may be revoked now. A repeated attempt replaces the earlier reservation. */
    boolean reserve(long leaseId) {
        Machine machine = machineState.machine();
        if (machine == null) {
            return true;
        }
        if (machine.isReleased()) {
            return false; // renewals wait for its successor, which arms all leases again
        }
        giveBack(leaseId);
        Runnable release = deleteRoom.reserveExpiry(machine, leaseId, clock.monotonicMillis());
        if (release != null) {
            reserved.put(leaseId, release);
        } else if (lacking.add(leaseId)) {
            LOG.warn(
                    "lease {} has expired, but a disk has no space to record the deletion of its keys;"
                            + " delete them in parts, and compact in between",
                    Long.toHexString(leaseId));
        }
        return release != null;
    }

    void onRevoked(long leaseId) {
        giveBack(leaseId);
        lacking.remove(leaseId);
    }

    private void giveBack(long leaseId) {
        Runnable release = reserved.remove(leaseId);
        if (release != null) {
            release.run();
        }
    }
}
