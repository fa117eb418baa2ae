package dev.akkad.api.call;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.machine.request.Request;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.wire.Requests;
import dev.akkad.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.wire.pb.etcdserverpb.TxnRequest;
import org.jspecify.annotations.Nullable;

/** Parses a request of the KV service outside its handler. */
final class KvRequests {
    private KvRequests() {}

    /** Null if it is malformed, or of another service. */
    static @Nullable Request parse(GrpcMethod method, byte[] message) {
        if (!method.service().equals("etcdserverpb.KV")) {
            return null; // others may hold a secret
        }
        try {
            return switch (method.name()) {
                case "Range", "RangeStream" -> Requests.of(RangeRequest.parseFrom(message));
                case "Put" -> Requests.put(message);
                case "DeleteRange" -> Requests.of(DeleteRangeRequest.parseFrom(message));
                case "Txn" -> {
                    TxnRequest txn = Requests.txn(message);
                    yield txn == null ? null : Requests.of(txn);
                }
                case "Compact" -> Requests.of(CompactionRequest.parseFrom(message));
                default -> null;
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
