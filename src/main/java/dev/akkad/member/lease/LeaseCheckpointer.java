package dev.akkad.member.lease;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.lease.Checkpoint;
import dev.akkad.machine.lease.CheckpointPlan;
import dev.akkad.machine.lease.LeaseClock;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link LeaseManager} that proposes the checkpoints of a {@link CheckpointPlan}. Inactive unless the
 * feature gate LeaseCheckpoint is on.
 *
 * <p>Four rules keep a checkpoint from shortening a lease that was renewed:
 *
 * <ul>
 *   <li>If a lease may have a checkpoint in the log, a renewal is acknowledged only after an entry that clears it is
 *       applied.
 *   <li>A checkpoint is valid for the next term only, whose leader proposes it again. So a leader that does not use
 *       checkpoints need not clear any.
 *   <li>An entry carries the index that its leader had seen, and does not affect a lease granted or cleared after that.
 *   <li>The first release applies these entries as no-ops, and a store to which it has applied anything loses its
 *       checkpoints ({@code machine.LeaseCheckpoints}).
 * </ul>
 */
final class LeaseCheckpointer {
    private static final int LEASES_PER_ENTRY = 1_000;
    private static final int ENTRIES_PER_CHECK = 10;

    /** Survives restarts of the actor, whose next incarnation must know which checkpoints may be in the log. */
    static final class Kept {
        private long term;
        private CheckpointPlan plan = new CheckpointPlan();
    }

    private final MemberEnvironment env;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final Kept kept;
    private final ActorRef<LeaseCommand> manager;
    private final ActorRef<RaftCommand> raft;
    private final long intervalMillis;
    /** Held renewals by lease. Lost on a restart; unanswered renewals are retried. */
    private final SortedMap<Long, Set<Renewal>> held = new TreeMap<>();

    /** Null unless this member leads and uses checkpoints. */
    private @Nullable CheckpointPlan plan;

    LeaseCheckpointer(
            MemberEnvironment env,
            MachineState machineState,
            InFlight inFlight,
            Kept kept,
            ActorRef<LeaseCommand> manager,
            ActorRef<RaftCommand> raft) {
        this.env = env;
        this.machineState = machineState;
        this.inFlight = inFlight;
        this.kept = kept;
        this.manager = manager;
        this.raft = raft;
        this.intervalMillis = env.settings().upkeep().leaseCheckpointEvery().toMillis();
    }

    /** @return the renewals that were held; they must be redirected to the current leader */
    List<Renewal> leadershipChanged(long term, boolean leads) {
        if (term > kept.term) {
            kept.term = term;
            kept.plan = new CheckpointPlan();
        }
        boolean isEnabled = intervalMillis > 0;
        plan = isEnabled && leads && term == kept.term ? kept.plan : null;
        return release(List.copyOf(held.keySet()));
    }

    /** @return by lease, the seconds to arm it with instead of its TTL */
    Map<Long, Long> arm(LeaseClock clock, long nowMillis) {
        Machine machine = machineState.machine();
        if (plan == null || machine == null) {
            return Map.of();
        }
        Map<Long, Long> inherited = plan.arm(clock.byExpiry(), machine.inheritedCheckpoints(kept.term), nowMillis);
        check();
        return inherited;
    }

    void granted(long id, long nowMillis) {
        if (plan != null) {
            plan.granted(id, nowMillis);
        }
    }

    void revoked(long id) {
        if (plan != null) {
            plan.revoked(id);
        }
    }

    /** Records a renewal. @return whether its response must wait until {@link #cleared} returns it */
    boolean holdsBack(Renewal renewal, long nowMillis) {
        long id = renewal.keepAlive().leaseId();
        if (plan == null || !plan.renewed(id, nowMillis)) {
            return false;
        }
        if (!isHeld(id)) {
            clear(List.of(id));
        }
        held.computeIfAbsent(id, same -> new LinkedHashSet<>()).add(renewal);
        return true;
    }

    boolean isHeld(long id) {
        return held.containsKey(id);
    }

    /**
     * Proposes pending clears again, since Raft drops proposals during a leader transfer; schedules
     * {@link #proposeDue}.
     */
    void check() {
        if (plan == null) {
            return;
        }
        if (!held.isEmpty()) {
            clear(held.keySet().stream().limit(LEASES_PER_ENTRY).toList());
        }
        // Through the mailbox, so that every grant and revocation up to this index is handled first.
        manager.tell(new LeaseManager.CheckpointsDue(machineState.appliedIndex()));
    }

    void proposeDue(long seenIndex, LeaseClock clock, long nowMillis) {
        if (plan == null || !clock.isPromoted()) {
            return;
        }
        for (int i = 0; i < ENTRIES_PER_CHECK; i++) {
            List<Checkpoint> due = plan.due(clock, nowMillis, intervalMillis, LEASES_PER_ENTRY, this::isHeld);
            if (due.isEmpty()) {
                return;
            }
            propose(env.nextId(), new Request.LeaseCheckpoint(seenIndex, due));
        }
    }

    private void clear(List<Long> ids) {
        long id = env.nextId();
        LeaseManager.Cleared cleared = new LeaseManager.Cleared(kept.term, kept.plan.round(), ids);
        Reply<Outcome> reply = outcome -> {
            if (outcome instanceof Outcome.Done) {
                manager.tell(cleared);
            }
        };
        if (inFlight.pending.register(new PendingRequests.Waiting(
                id, PendingRequests.Kind.LEASE, env.clock().monotonicMillis(), reply))) {
            List<Checkpoint> clearings = ids.stream().map(Checkpoint::clearing).toList();
            propose(id, new Request.LeaseCheckpoint(machineState.appliedIndex(), clearings));
        }
    }

    /** @return the renewals that were waiting for this entry */
    List<Renewal> cleared(LeaseManager.Cleared cleared) {
        if (cleared.term() != kept.term) {
            return List.of();
        }
        cleared.ids().forEach(id -> kept.plan.cleared(id, cleared.round()));
        return release(cleared.ids());
    }

    private List<Renewal> release(List<Long> ids) {
        List<Renewal> released = new ArrayList<>();
        for (long id : ids) {
            released.addAll(held.getOrDefault(id, Set.of()));
            held.remove(id);
        }
        return released;
    }

    private void propose(long id, Request request) {
        raft.tell(new RaftCommand.ProposeInTerm(kept.term, List.of(EntryCodec.encode(id, Principal.SELF, request))));
    }
}
