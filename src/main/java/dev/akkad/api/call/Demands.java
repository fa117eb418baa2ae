package dev.akkad.api.call;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.limit.Demand;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.RequestKeys;
import dev.akkad.machine.wire.pb.v3electionpb.CampaignRequest;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderRequest;
import dev.akkad.machine.wire.pb.v3electionpb.ProclaimRequest;
import dev.akkad.machine.wire.pb.v3lockpb.LockRequest;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which calls can be limited, and what they ask for. */
final class Demands {
    /** Those that {@code etcdctl endpoint health} and kube-apiserver read to check a member's health. */
    private static final Set<KeyRange> HEALTH_KEYS =
            Set.of(KeyRange.single(Bytes.utf8("health")), KeyRange.single(Bytes.utf8("/registry/health")));

    /** A larger request is no way to release a lock, but to write without a limit. */
    private static final int RELEASE_BYTES_MAX = 2048;

    private Demands() {}

    /**
     * Null for a call that is never limited: whatever releases something, administration, health checks, and logins,
     * which a client needs to reopen its keep-alive stream.
     */
    static @Nullable Demand of(GrpcMethod method, CallRecord call, byte[] message) {
        try {
            return parse(method, call, message);
        } catch (InvalidProtocolBufferException malformed) {
            return null; // its handler refuses it
        }
    }

    private static @Nullable Demand parse(GrpcMethod method, CallRecord call, byte[] message)
            throws InvalidProtocolBufferException {
        int bytes = message.length;
        return switch (method.policy()) {
            case RANGE, PUT, DELETE, TXN -> ofKeys(call, KvRequests.parse(method, message), bytes);
            case LEASE_GRANT -> call.demand(Demand.Kind.WRITE, List.of(), bytes);
            case LEASE_READ -> call.demand(Demand.Kind.READ, List.of(), bytes);
            case LOCK -> {
                LockRequest lock = LockRequest.parseFrom(message);
                yield ofSeat(call, seat(lock.getName(), lock.getLease()), bytes);
            }
            case CAMPAIGN -> {
                CampaignRequest campaign = CampaignRequest.parseFrom(message);
                yield ofSeat(call, seat(campaign.getName(), campaign.getLease()), bytes);
            }
            case PROCLAIM ->
                ofSeat(call, ProclaimRequest.parseFrom(message).getLeader().getKey(), bytes);
            case LEADER, OBSERVE ->
                call.demand(
                        Demand.Kind.READ,
                        KvRequests.read(KeyRange.prefixed(Bytes.wrap(LeaderRequest.parseFrom(message)
                                .getName()
                                .concat(ByteString.copyFromUtf8("/"))
                                .toByteArray()))),
                        bytes);
            case COMPACT, RELEASE, WATCH, KEEP_ALIVE, LOGIN, HEALTH_WATCH, ADMINISTRATION -> null;
        };
    }

    private static @Nullable Demand ofKeys(CallRecord call, @Nullable Request request, int bytes) {
        if (request == null
                || request instanceof Request.Range range && HEALTH_KEYS.contains(range.range())
                || bytes <= RELEASE_BYTES_MAX && isRelease(call, request)) {
            return null;
        }
        if (!Machine.isReadOnly(request)) {
            return call.demand(Demand.Kind.WRITE, request, bytes);
        }
        return call.demand(
                RequestKeys.ranges(request).stream().allMatch(KeyRange::isSingle) ? Demand.Kind.READ : Demand.Kind.LIST,
                request,
                bytes);
    }

    /** etcd's Go client unlocks with a delete, and resigns with a transaction around one. */
    private static boolean isRelease(CallRecord call, Request request) {
        if (request instanceof Request.Txn txn) {
            return txn.success().size() == 1
                    && txn.failure().isEmpty()
                    && txn.compares().size() <= 1
                    && RequestKeys.ranges(txn).stream().distinct().count() == 1
                    && isRelease(call, txn.success().get(0));
        }
        return request instanceof Request.DeleteRange delete
                && call.isSeat(delete.range())
                && call.demand(Demand.Kind.WRITE, request, 0).mayUseKeys();
    }

    private static ByteString seat(ByteString name, long lease) {
        return name.concat(ByteString.copyFromUtf8("/" + Long.toString(lease, 16)));
    }

    private static Demand ofSeat(CallRecord call, ByteString key, int bytes) {
        return call.demand(
                Demand.Kind.WRITE,
                new Request.Put(Bytes.wrap(key.toByteArray()), Bytes.EMPTY, 0, false, false, false),
                bytes);
    }
}
