package dev.akkad.machine.wire;

import com.google.protobuf.MessageLite;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmMember;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.HashResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseStatus;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;

/**
 * Converts machine responses to client messages. As in etcd, only the top-level header has cluster, member and term; an
 * op inside a transaction carries only its revision, and a nested transaction has an empty header.
 */
public final class Responses {
    private Responses() {}

    /**
     * Builds the response message. Returns just the header for {@code Done} and for auth and membership responses,
     * whose message type depends on the method.
     */
    public static MessageLite of(Origin origin, Response response) {
        return of(origin.header(response.revision()), response);
    }

    static MessageLite of(ResponseHeader header, Response response) {
        return switch (response) {
            case Response.Range range -> range(header, range);
            case Response.Put put -> put(header, put);
            case Response.DeleteRange delete -> deleteRange(header, delete);
            case Response.Txn txn -> txn(header, txn);
            case Response.Compact _ -> compaction(header);
            case Response.LeaseGrant grant -> leaseGrant(header, grant);
            case Response.LeaseRevoke _ -> leaseRevoke(header);
            case Response.LeaseKeepAlive renewal -> leaseKeepAlive(header, renewal);
            case Response.LeaseTimeToLive lease -> leaseTimeToLive(header, lease);
            case Response.LeaseLeases leases -> leaseLeases(header, leases);
            case Response.Alarm alarm -> alarm(header, alarm);
            case Response.HashKv hash -> hashKv(header, hash);
            case Response.Hash hash -> hash(header, hash);
            case Response.Standby standby -> StandbyMessages.status(header, standby);
            case Response.Auth _, Response.Members _, Response.Done _ -> header;
        };
    }

    public static AlarmMember alarmMember(Response.AlarmMember alarm) {
        return AlarmMember.newBuilder()
                .setMemberID(alarm.memberId())
                .setAlarm(Proposals.alarmType(alarm.type()))
                .build();
    }

    private static RangeResponse range(ResponseHeader header, Response.Range range) {
        RangeResponse.Builder builder = RangeResponse.newBuilder()
                .setHeader(header)
                .setMore(range.more())
                .setCount(range.count());
        for (KeyValue kv : range.kvs()) {
            builder.addKvs(KeyValues.proto(kv));
        }
        return builder.build();
    }

    private static PutResponse put(ResponseHeader header, Response.Put put) {
        PutResponse.Builder builder = PutResponse.newBuilder().setHeader(header);
        KeyValue prevKv = put.prevKv();
        return (prevKv == null ? builder : builder.setPrevKv(KeyValues.proto(prevKv))).build();
    }

    private static DeleteRangeResponse deleteRange(ResponseHeader header, Response.DeleteRange delete) {
        DeleteRangeResponse.Builder builder =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(delete.deleted());
        for (KeyValue kv : delete.prevKvs()) {
            builder.addPrevKvs(KeyValues.proto(kv));
        }
        return builder.build();
    }

    private static TxnResponse txn(ResponseHeader header, Response.Txn txn) {
        TxnResponse.Builder builder = TxnResponse.newBuilder().setHeader(header).setSucceeded(txn.succeeded());
        for (Response response : txn.responses()) {
            builder.addResponses(op(response));
        }
        return builder.build();
    }

    private static ResponseOp.Builder op(Response response) {
        ResponseOp.Builder op = ResponseOp.newBuilder();
        if (response instanceof Response.Range range) {
            return op.setResponseRange(range(inner(range), range));
        }
        if (response instanceof Response.Put put) {
            return op.setResponsePut(put(inner(put), put));
        }
        if (response instanceof Response.DeleteRange delete) {
            return op.setResponseDeleteRange(deleteRange(inner(delete), delete));
        }
        if (response instanceof Response.Txn txn) {
            return op.setResponseTxn(txn(ResponseHeader.getDefaultInstance(), txn));
        }
        throw new AssertionError("not the response of a transaction's op: " + response);
    }

    static ResponseHeader inner(Response response) {
        return ResponseHeader.newBuilder().setRevision(response.revision()).build();
    }

    private static CompactionResponse compaction(ResponseHeader header) {
        return CompactionResponse.newBuilder().setHeader(header).build();
    }

    private static LeaseGrantResponse leaseGrant(ResponseHeader header, Response.LeaseGrant grant) {
        return LeaseGrantResponse.newBuilder()
                .setHeader(header)
                .setID(grant.id())
                .setTTL(grant.ttlSeconds())
                .build();
    }

    private static LeaseRevokeResponse leaseRevoke(ResponseHeader header) {
        return LeaseRevokeResponse.newBuilder().setHeader(header).build();
    }

    private static LeaseKeepAliveResponse leaseKeepAlive(ResponseHeader header, Response.LeaseKeepAlive alive) {
        return LeaseKeepAliveResponse.newBuilder()
                .setHeader(header)
                .setID(alive.id())
                .setTTL(alive.ttlSeconds())
                .build();
    }

    private static LeaseTimeToLiveResponse leaseTimeToLive(ResponseHeader header, Response.LeaseTimeToLive ttl) {
        LeaseTimeToLiveResponse.Builder builder = LeaseTimeToLiveResponse.newBuilder()
                .setHeader(header)
                .setID(ttl.id())
                .setTTL(ttl.ttlSeconds())
                .setGrantedTTL(ttl.grantedTtlSeconds());
        for (Bytes key : ttl.keys()) {
            builder.addKeys(ByteStrings.of(key));
        }
        return builder.build();
    }

    private static LeaseLeasesResponse leaseLeases(ResponseHeader header, Response.LeaseLeases leases) {
        LeaseLeasesResponse.Builder builder = LeaseLeasesResponse.newBuilder().setHeader(header);
        for (long id : leases.ids()) {
            builder.addLeases(LeaseStatus.newBuilder().setID(id));
        }
        return builder.build();
    }

    private static AlarmResponse alarm(ResponseHeader header, Response.Alarm alarm) {
        AlarmResponse.Builder builder = AlarmResponse.newBuilder().setHeader(header);
        for (Response.AlarmMember member : alarm.alarms()) {
            builder.addAlarms(alarmMember(member));
        }
        return builder.build();
    }

    private static HashKVResponse hashKv(ResponseHeader header, Response.HashKv hash) {
        return HashKVResponse.newBuilder()
                .setHeader(header)
                .setHash(hash.hash())
                .setCompactRevision(hash.compactRevision())
                .setHashRevision(hash.hashRevision())
                .build();
    }

    private static HashResponse hash(ResponseHeader header, Response.Hash hash) {
        return HashResponse.newBuilder().setHeader(header).setHash(hash.hash()).build();
    }
}
