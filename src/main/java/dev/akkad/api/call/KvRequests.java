package dev.akkad.api.call;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.Requests;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import org.jspecify.annotations.Nullable;

/** Parses a request of the KV service outside its handler. */
final class KvRequests {
    private KvRequests() {}

    /** Null if it is malformed, or of another service. */
    static @Nullable Request parse(GrpcMethod method, byte[] message) {

        try {
            return switch (method.policy()) {
                case RANGE -> Requests.of(RangeRequest.parseFrom(message));
                case PUT -> Requests.put(message);
                case DELETE -> Requests.of(DeleteRangeRequest.parseFrom(message));
                case TXN -> Requests.of(Requests.txn(message));
                case COMPACT -> Requests.of(CompactionRequest.parseFrom(message));
                // These may hold a secret.
                case LEASE_GRANT,
                        LEASE_READ,
                        LOCK,
                        CAMPAIGN,
                        PROCLAIM,
                        LEADER,
                        OBSERVE,
                        RELEASE,
                        WATCH,
                        KEEP_ALIVE,
                        LOGIN,
                        HEALTH_WATCH,
                        ADMINISTRATION -> null;
            };
        } catch (InvalidProtocolBufferException malformed) {
            return null;
        }
    }

    /** A request that needs the same permission as a watch of these keys. */
    static Request read(KeyRange range) {
        return new Request.Range(range, 0, true, Request.RangeOptions.DEFAULT);
    }
}
