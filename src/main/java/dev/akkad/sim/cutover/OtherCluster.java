package dev.akkad.sim.cutover;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Applied;
import dev.akkad.machine.LeaseChange;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.sim.world.World;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The other side of the cut-overs: a plain machine without faults. Its revisions go into the {@code RevisionHistory},
 * so every member must make the same.
 */
final class OtherCluster {
    private final World world;
    private final LeaseDeadlines deadlines;
    private final Machine machine;
    private final NavigableMap<Long, StandbyRequest.Replayed> revisions = new TreeMap<>();
    private final List<Long> endedLeases = new ArrayList<>();
    private boolean isServing;

    OtherCluster(World world, LeaseDeadlines deadlines) {
        this.world = world;
        this.deadlines = deadlines;
        Disk disk = new Disk(new DiskListener() {
            @Override
            public void revised(Revision revision, boolean tombstone, Bytes encoded) {
                world.revisions().revised("the other cluster", revision, tombstone, encoded);
            }
        });
        try {
            this.machine = Machine.open(disk.open().openStore(), MachineSettings.DEFAULT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Only for reading. */
    Machine machine() {
        return machine;
    }

    void setServing(boolean serves) {
        isServing = serves;
    }

    /** A request of one of its own clients; ignored unless it serves. */
    void write(Request request) {
        if (isServing) {
            apply(Principal.SELF, request);
        }
    }

    Applied apply(Principal principal, Request request) {
        Applied applied = machine.apply(machine.appliedIndex() + 1, 1, principal, request);
        machine.compactSome(Integer.MAX_VALUE, machine.compactRevision());
        machine.applied();
        world.compactor().expect(machine.compactRevision());
        if (!applied.events().isEmpty()) {
            revisions.put(
                    applied.revision(),
                    request instanceof Request.LeaseRevoke revoke
                            ? new StandbyRequest.Replayed(List.of(), revoke.id())
                            : new StandbyRequest.Replayed(
                                    applied.events().stream()
                                            .map(OtherCluster::op)
                                            .toList(),
                                    0));
        }
        for (LeaseChange change : applied.leaseChanges()) {
            if (change instanceof LeaseChange.Granted granted) {
                deadlines.granted(granted.lease());
            } else {
                endedLeases.add(change.id());
            }
        }
        return applied;
    }

    private static Request.Op op(Event event) {
        KeyValue kv = event.kv();
        return event.type() == Event.Type.PUT
                ? new Request.Put(kv.key(), kv.value(), kv.lease(), false, false, false)
                : new Request.DeleteRange(KeyRange.single(kv.key()), false);
    }

    /** Stands for seeding it again from the cluster that was promoted by force. */
    void bump(long bump) {
        long id = machine.standby().id();
        apply(Principal.SELF, new StandbyRequest.Transition(id, Mode.FENCED, id + 1, 0, 0));
        apply(Principal.SELF, new StandbyRequest.Transition(id + 1, Mode.SERVING, id + 2, 0, bump));
        revisions.clear();
    }

    /** Up to {@code count} revisions from {@code first} on, and all leases. */
    StandbyRequest.Replay batch(long stateId, long first, int count) {
        SortedMap<Long, StandbyRequest.Replayed> batch = revisions.subMap(first, first + count);
        Map<Long, Long> ttls = new TreeMap<>();
        for (StandbyRequest.Replayed revision : batch.values()) {
            for (Request.Op op : revision.ops()) {
                if (op instanceof Request.Put put && put.lease() != 0) {
                    ttls.put(put.lease(), 0L);
                }
            }
        }
        machine.leases().forEach(lease -> ttls.put(lease.id(), lease.ttlSeconds()));
        List<Request.LeaseGrant> leases = new ArrayList<>();
        ttls.forEach((id, ttl) -> leases.add(new Request.LeaseGrant(id, ttl)));
        return new StandbyRequest.Replay(
                stateId,
                leases,
                batch.isEmpty() ? 0 : batch.firstKey(),
                List.copyOf(batch.values()),
                List.copyOf(endedLeases));
    }
}
