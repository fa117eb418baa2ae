package dev.akkad.member.client.admission;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.Applied;
import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Releases;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.client.pending.Proposal;
import dev.akkad.member.consensus.LogPressure;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.state.DeleteRoom;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Admits a write to the intake of proposals, or refuses it: for overload, for lack of space or heap, at a tenant's
 * limit, or because a peer could not take its entry. Thread-safe.
 */
public final class Admission {
    public final Alarms alarms;
    public final HeapRoom heapRoom;
    public final TenantRoom tenantRoom;
    public final TenantChanges tenantChanges;

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final EntryCheck entries;
    private final DeleteRoom deleteRoom;
    private final Runnable wakeRaft;

    /** @param wakeRaft tells the current RaftMember that proposals wait */
    public Admission(MemberContext member, Runnable wakeRaft) {
        this.env = member.env();
        this.raftState = member.raftState();
        this.machineState = member.machineState();
        this.inFlight = member.inFlight();
        this.entries = new EntryCheck(
                env.settings().memberId(), env.settings().limits().requestBytesMax(), member.peerState(), env.clock());
        this.deleteRoom = member.peerState().deleteRoom;
        this.wakeRaft = wakeRaft;
        this.heapRoom = new HeapRoom(member);
        this.tenantRoom = new TenantRoom(
                machineState::machine,
                this::passBarrier,
                env.settings().limits().queues(),
                env.heap(),
                env.clock());
        this.tenantChanges = new TenantChanges(env, member.peerState(), heapRoom);
        this.alarms = new Alarms(env.settings(), machineState, this::proposeUnchecked);
    }

    public void propose(Machine machine, Principal principal, Request request, Reply<Outcome> reply) {
        if (InitialAuth.isDueAfter(request, env.settings(), machine)) {
            InitialAuth.proposeAfter(this, machine, first -> admit(machine, principal, request, first), reply);
        } else {
            admit(machine, principal, request, reply);
        }
    }

    private void admit(Machine machine, Principal principal, Request asked, Reply<Outcome> reply) {
        Request request = withLeaseDefaults(asked);
        if (isOverloaded() && !Releases.mayReleaseLock(request)) {
            refuse(reply, EtcdError.TOO_MANY_REQUESTS);
            return;
        }
        // Before the checks of the disk and the quota, because a tenant's excess must raise no alarm.
        Map<String, Amounts> growth = machine.tenants().growth(request);
        EtcdError ofTenant = refusalOfTenant(machine, principal, request, growth);
        if (ofTenant != null) {
            refuse(reply, ofTenant);
            return;
        }
        if (machineState.spaceLow() && Machine.cost(request) > 0 && !passesLowSpace(machine, request)) {
            onLowSpace();
            refuse(reply, EtcdError.NO_SPACE); // do not wait for the alarm, which a full disk may delay
            return;
        }
        // A replica leaves the quota to the voters, which check it when they apply the write.
        if (machine.quota().isExceededBy(request) && !env.settings().isReplica(machine)) {
            // As in etcd, the alarm is already listed when the client gets the error.
            alarms.raiseNoSpace(() -> refuse(reply, EtcdError.NO_SPACE));
            return;
        }
        long id = env.nextId();
        Bytes payload = EntryCodec.encode(id, principal, request);
        Optional<EtcdError> refusal = entries.refusal(request, payload, () -> raftState.asVoting(machine.members()));
        if (refusal.isPresent()) {
            refuse(reply, refusal.get());
            return;
        }
        HeapRoom.Cost cost = heapRoom.cost(machine, request, payload.length());
        Checked write = new Checked(principal, request, new Proposal(id, payload), cost, growth);
        if (cost.deleteBytes() <= HeapRoom.SMALL_BYTES) {
            enqueueIfRoom(machine, write, reply);
            return;
        }
        synchronized (this) { // or two large deletes could each take the same room
            enqueueIfRoom(machine, write, reply);
        }
    }

    private @Nullable EtcdError refusalOfTenant(
            Machine machine, Principal principal, Request request, Map<String, Amounts> growth) {
        if (growth.isEmpty()) {
            return tenantChanges.refusal(machine, principal, request);
        }
        // A stranger must neither take the tenant's share nor learn that it is full. Only the log can judge a token
        // that is newer than this member's accounts.
        EtcdError denial = machine.refusal(principal, request);
        if (denial != null && principal.authRevision() <= machine.accounts().revision()) {
            return denial;
        }
        String full = TenantRoom.exceeded(machine, growth);
        if (full != null) {
            return tenantRoom.refusal(full, growth);
        }
        return machine.quota().leavesNoMargin(request) ? tenantRoom.refusalAtQuota(growth.keySet()) : null;
    }

    /** A write that only needs room in the heap and on the disks. @param growth what it adds to each tenant */
    private record Checked(
            Principal principal, Request request, Proposal proposal, HeapRoom.Cost cost, Map<String, Amounts> growth) {}

    private void enqueueIfRoom(Machine machine, Checked write, Reply<Outcome> reply) {
        Principal principal = write.principal();
        Request request = write.request();
        EtcdError refusal = heapRoom.refusal(machine, principal, request, write.cost());
        if (refusal != null) {
            refuse(reply, refusal);
            return;
        }
        Runnable release =
                deleteRoom.reserve(machine, principal, request, env.clock().monotonicMillis());
        if (release == null) {
            refuse(
                    reply,
                    Objects.requireNonNullElse(machine.refusal(principal, request), EtcdError.NO_SPACE_TO_DELETE));
            return;
        }
        PendingRequests.Waiting waiting = waiting(
                        write.proposal(), release.equals(DeleteRoom.UNRESERVED) ? reply : new Releasing(reply, release))
                .growing(write.cost().bytes());
        enqueue(Releases.isRelease(request) ? waiting.releasing() : waiting, write);
    }

    private void enqueue(PendingRequests.Waiting waiting, Checked checked) {
        Proposal proposal = checked.proposal();
        if (checked.growth().isEmpty()) {
            if (inFlight.pending.admit(waiting)) {
                inFlight.proposals.offer(proposal, wakeRaft);
            }
            return;
        }
        TenantRoom.Write write = new TenantRoom.Write(
                checked.request(),
                proposal.payload().length(),
                checked.growth(),
                () -> inFlight.proposals.offer(proposal, wakeRaft),
                error -> inFlight.refuse(proposal.id(), error));
        if (inFlight.pending.admit(waiting.endingWith(mayStillCommit -> tenantRoom.end(write, mayStillCommit)))) {
            tenantRoom.begin(write);
        }
    }

    private void passBarrier(Runnable onApplied, Runnable onFailed) {
        proposeUnchecked(
                new Request.Alarm(Request.Alarm.Action.GET, 0, Request.AlarmType.NONE),
                outcome -> (outcome instanceof Outcome.Done ? onApplied : onFailed).run());
    }

    /** Not at a time-out, after which the entry may still commit. */
    private record Releasing(Reply<Outcome> reply, Runnable release) implements Reply<Outcome> {
        @Override
        public void onApplied(Applied applied) {
            release.run();
            reply.onApplied(applied);
        }

        @Override
        public void complete(Outcome outcome) {
            reply.complete(outcome);
        }

        @Override
        public boolean isWanted() {
            return reply.isWanted();
        }

        @Override
        public @Nullable Reservation reservation() {
            return reply.reservation();
        }
    }

    private boolean passesLowSpace(Machine machine, Request request) {
        return deleteRoom.needsWrite(machine) && deleteRoom.canAdvanceRevision(machine, request);
    }

    public void onLowSpace() {
        Machine machine = machineState.machine();
        if (machine == null || !deleteRoom.needsWrite(machine)) {
            alarms.raiseNoSpace();
        }
    }

    private boolean isOverloaded() {
        long unapplied = raftState.view().committed() - machineState.appliedIndex();
        return unapplied > env.settings().limits().queues().unappliedEntries()
                || LogPressure.refusesWrites(env, raftState, inFlight);
    }

    /** Fixes a lease's id and minimum TTL before the proposal, so that all members apply the same values. */
    private Request withLeaseDefaults(Request request) {
        if (request instanceof Request.LeaseGrant grant) {
            long id = grant.id() != 0 ? grant.id() : Math.max(1, env.nextId() & Long.MAX_VALUE);
            long ttl = Math.max(grant.ttlSeconds(), env.settings().timing().leaseTtlSecondsMin());
            return new Request.LeaseGrant(id, ttl, grant.owner());
        }
        return request;
    }

    /** For alarms, which are needed just when writes are refused. */
    private void proposeUnchecked(Request request, Reply<Outcome> reply) {
        long id = env.nextId();
        Proposal proposal = new Proposal(id, EntryCodec.encode(id, Principal.SELF, request));
        if (inFlight.pending.register(waiting(proposal, reply))) {
            inFlight.proposals.offer(proposal, wakeRaft);
        }
    }

    private PendingRequests.Waiting waiting(Proposal proposal, Reply<Outcome> reply) {
        return new PendingRequests.Waiting(
                proposal.id(),
                PendingRequests.Kind.PROPOSAL,
                env.clock().monotonicMillis(),
                proposal.payload().length(),
                reply);
    }

    private static void refuse(Reply<Outcome> reply, EtcdError error) {
        reply.complete(new Outcome.Refused(error));
    }
}
