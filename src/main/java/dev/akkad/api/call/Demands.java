package dev.akkad.api.call;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.limit.Demand;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.Request;
import dev.akkad.machine.RequestKeys;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.wire.Requests;
import dev.akkad.wire.pb.v3electionpb.CampaignRequest;
import dev.akkad.wire.pb.v3electionpb.LeaderRequest;
import dev.akkad.wire.pb.v3electionpb.ProclaimRequest;
import dev.akkad.wire.pb.v3lockpb.LockRequest;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which calls can be limited, and what they ask for. */
final class Demands {
    /** Those that {@code etcdctl endpoint health} and kube-apiserver read to check a member's health. */
    private static final Set<KeyRange> HEALTH_KEYS =
            Set.of(KeyRange.single(Bytes.utf8("health")), KeyRange.single(Bytes.utf8("/registry/health")));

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
        return switch (method.name()) {
            case "Range", "RangeStream", "Put", "DeleteRange", "Txn" ->
                ofKeys(call, KvRequests.parse(method, message), bytes);
            case "LeaseGrant" -> call.demand(Demand.Kind.WRITE, List.of(), bytes);
            case "LeaseTimeToLive", "LeaseLeases" -> call.demand(Demand.Kind.READ, List.of(), bytes);
            case "Lock" ->
                call.demand(
                        Demand.Kind.WRITE, seats(LockRequest.parseFrom(message).getName()), bytes);

            case "Campaign" ->
                call.demand(
                        Demand.Kind.WRITE,
                        seats(CampaignRequest.parseFrom(message).getName()),
                        bytes);
            case "Proclaim" ->
                call.demand(
                        Demand.Kind.WRITE,
                        seat(ProclaimRequest.parseFrom(message).getLeader().getKey()),
                        bytes);

            case "Leader" ->
                call.demand(
                        Demand.Kind.READ, seats(LeaderRequest.parseFrom(message).getName()), bytes);
            default -> null;
        };
    }

    private static @Nullable Demand ofKeys(CallRecord call, @Nullable Request request, int bytes) {
        if (request == null || request instanceof Request.Range range && HEALTH_KEYS.contains(range.range())) {
            return null;
        }
        List<KeyRange> ranges = RequestKeys.ranges(request);
        if (!Machine.isReadOnly(request)) {
            return call.demand(Demand.Kind.WRITE, ranges, bytes);
        }
        return call.demand(
                ranges.stream().allMatch(KeyRange::isSingle) ? Demand.Kind.READ : Demand.Kind.LIST, ranges, bytes);
    }

    private static List<KeyRange> seats(ByteString name) {
        return seat(name.concat(ByteString.copyFromUtf8("/")));
    }

    private static List<KeyRange> seat(ByteString key) {
        return List.of(Requests.keyRange(key, ByteString.EMPTY));
    }
}
