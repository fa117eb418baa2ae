package dev.akkad.machine.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.base.Checks;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.Role;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.standbypb.AccountRecords;
import dev.akkad.machine.wire.pb.standbypb.ReplayBatch;
import dev.akkad.machine.wire.pb.standbypb.ReplayedRevision;
import dev.akkad.machine.wire.pb.standbypb.StandbyChange;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.machine.wire.pb.standbypb.Transition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the messages of the Standby service. A change is the same message in a call and in a log entry. */
public final class StandbyMessages {
    /** Of {@code InternalRaftRequest}. etcd's schema has no such field, so it is written as an unknown one. */
    static final int ENTRY_FIELD = 20_000;

    private StandbyMessages() {}

    static InternalRaftRequest.Builder into(InternalRaftRequest.Builder entry, StandbyRequest.Change change) {
        return OwnFields.into(entry, ENTRY_FIELD, of(change));
    }

    private static StandbyChange of(StandbyRequest.Change change) {
        StandbyChange.Builder builder = StandbyChange.newBuilder().setStateId(change.stateId());
        switch (change) {
            case StandbyRequest.Transition transition -> builder.setTransition(of(transition));
            case StandbyRequest.Replay replay -> builder.setReplay(of(replay));
            case StandbyRequest.CopyCompaction copy -> builder.setCompactRevision(copy.revision());
            case StandbyRequest.CopyAccounts copy -> builder.setAccounts(of(copy.accounts()));
        }
        return builder.build();
    }

    /** Null if the entry is of another kind. */
    static StandbyRequest.@Nullable Change of(InternalRaftRequest entry) throws InvalidProtocolBufferException {
        ByteString found = OwnFields.find(entry, ENTRY_FIELD);
        if (found == null) {
            return null;
        }
        StandbyChange change = StandbyChange.parseFrom(found);
        KnownParts.require(change);
        return of(change);
    }

    /** @throws IllegalArgumentException if a member could not apply the change */
    public static StandbyRequest.Change of(StandbyChange change) {
        long stateId = change.getStateId();
        return switch (change.getChangeCase()) {
            case TRANSITION -> of(stateId, change.getTransition());
            case REPLAY -> of(stateId, change.getReplay());
            case COMPACT_REVISION -> new StandbyRequest.CopyCompaction(stateId, change.getCompactRevision());
            case ACCOUNTS -> new StandbyRequest.CopyAccounts(stateId, of(change.getAccounts()));
            case CHANGE_NOT_SET -> throw new IllegalArgumentException("no change is given");
        };
    }

    private static StandbyRequest.Transition of(long stateId, Transition transition) {
        long bumpMax = transition.getMode() == StandbyMode.SERVING ? StandbyRequest.Transition.BUMP_MAX : 0;
        long bump = transition.getBump();
        Checks.require(bump >= 0 && bump <= bumpMax, "bump: %d (expected: 0..%d)", bump, bumpMax);
        Checks.require(transition.getNextStateId() != 0, "next_state_id: 0 (expected: a random number)");
        StandbyState.Mode mode = StandbyState.Mode.valueOf(transition.getMode().name());
        return new StandbyRequest.Transition(stateId, mode, transition.getNextStateId(), transition.getPeer(), bump);
    }

    private static Transition of(StandbyRequest.Transition transition) {
        return Transition.newBuilder()
                .setModeValue(transition.mode().ordinal())
                .setNextStateId(transition.nextStateId())
                .setPeer(transition.peer())
                .setBump(transition.bump())
                .build();
    }

    private static StandbyRequest.Replay of(long stateId, ReplayBatch batch) {
        return new StandbyRequest.Replay(
                stateId,
                batch.getLeasesList().stream().map(StandbyMessages::of).toList(),
                batch.getFirstRevision(),
                batch.getRevisionsList().stream().map(StandbyMessages::of).toList(),
                List.copyOf(batch.getEndedLeasesList()));
    }

    private static Request.LeaseGrant of(LeaseGrantRequest lease) {
        boolean isValid = lease.getID() != 0 && lease.getTTL() >= 0 && lease.getTTL() <= Leases.TTL_SECONDS_MAX;
        Checks.require(isValid, "lease %x cannot have a TTL of %d", lease.getID(), lease.getTTL());
        return Requests.of(lease);
    }

    private static StandbyRequest.Replayed of(ReplayedRevision revision) {
        List<Request.Op> ops = new ArrayList<>(revision.getOpsCount());
        for (RequestOp op : revision.getOpsList()) {
            ByteString key = op.hasRequestPut()
                    ? op.getRequestPut().getKey()
                    : op.getRequestDeleteRange().getKey();
            Checks.require(!key.isEmpty(), "only puts and deletes of keys can be replayed");
            ops.add(op.hasRequestPut() ? Requests.of(op.getRequestPut()) : Requests.of(op.getRequestDeleteRange()));
        }
        return new StandbyRequest.Replayed(ops, revision.getRevokedLease());
    }

    private static ReplayBatch of(StandbyRequest.Replay replay) {
        ReplayBatch.Builder batch = ReplayBatch.newBuilder()
                .setFirstRevision(replay.firstRevision())
                .addAllEndedLeases(replay.endedLeases());
        replay.leases().forEach(lease -> batch.addLeases(Proposals.of(lease)));
        for (StandbyRequest.Replayed revision : replay.revisions()) {
            batch.addRevisions(ReplayedRevision.newBuilder()
                    .addAllOps(Proposals.ops(revision.ops()))
                    .setRevokedLease(revision.revokedLease()));
        }
        return batch.build();
    }

    private static Accounts of(AccountRecords records) {
        Checks.require(records.getRevision() > 0, "auth revision: %d (expected: > 0)", records.getRevision());
        Accounts accounts = Accounts.of(
                records.getEnabled(),
                records.getRevision(),
                records.getUsersList().stream()
                        .map(ByteStrings::bytes)
                        .map(User::decode)
                        .toList(),
                records.getRolesList().stream()
                        .map(ByteStrings::bytes)
                        .map(Role::decode)
                        .toList());
        Checks.require(accounts.user("") == null && accounts.role("") == null, "a user or role has no name");
        return accounts.withTenants(records.getTenantsList().stream()
                .map(ByteStrings::bytes)
                .map(Tenant::decode)
                .toList());
    }

    public static AccountRecords of(Accounts accounts) {
        AccountRecords.Builder records =
                AccountRecords.newBuilder().setEnabled(accounts.isEnabled()).setRevision(accounts.revision());
        accounts.users().forEach(user -> records.addUsers(ByteStrings.of(user.encode())));
        accounts.roles().forEach(role -> records.addRoles(ByteStrings.of(role.encode())));
        accounts.tenants().forEach(tenant -> records.addTenants(ByteStrings.of(tenant.encode())));
        return records.build();
    }

    /** Without the number of handovers, which only members need. */
    public static Response.Standby of(StandbyStatus status) {
        StandbyState.Mode mode = StandbyState.Mode.valueOf(status.getMode().name());
        return new Response.Standby(
                status.getHeader().getRevision(), new StandbyState(mode, status.getStateId(), status.getPeer(), 0));
    }

    public static StandbyStatus status(ResponseHeader header, Response.Standby response) {
        return StandbyStatus.newBuilder()
                .setHeader(header)
                .setModeValue(response.state().mode().ordinal())
                .setStateId(response.state().id())
                .setPeer(response.state().peer())
                .build();
    }
}
