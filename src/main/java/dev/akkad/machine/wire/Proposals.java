package dev.akkad.machine.wire;

import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmType;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.membershippb.Attributes;
import dev.akkad.machine.wire.pb.membershippb.ClusterMemberAttrSetRequest;
import dev.akkad.machine.wire.pb.membershippb.ClusterVersionSetRequest;
import dev.akkad.machine.wire.pb.membershippb.DowngradeInfoSetRequest;
import java.util.List;

/** Converts machine requests to the messages inside a log entry; {@link Requests} is the inverse. */
final class Proposals {
    /** Stands for any number outside an enum; it only has to be decoded as unrecognized. */
    static final int UNRECOGNIZED_NUMBER = 99;

    private Proposals() {}

    static InternalRaftRequest.Builder into(InternalRaftRequest.Builder entry, Request request) {
        return switch (request) {
            case Request.Range range -> entry.setRange(of(range));
            case Request.Put put -> entry.setPut(of(put));
            case Request.DeleteRange delete -> entry.setDeleteRange(of(delete));
            case Request.Txn txn -> entry.setTxn(of(txn));
            case Request.Compact compact -> entry.setCompaction(of(compact));
            case Request.LeaseGrant grant -> MetaEntries.withOwner(entry.setLeaseGrant(of(grant)), grant.owner());
            case Request.LeaseRevoke revoke -> entry.setLeaseRevoke(of(revoke));
            case Request.LeaseCheckpoint checkpoint -> CheckpointEntries.into(entry, checkpoint);
            case Request.ReportBackup report -> CheckpointEntries.backupInto(entry, report);
            case Request.Alarm alarm -> entry.setAlarm(of(alarm));
            case AuthRequest.Change change -> AuthEntries.into(entry, change);
            case StandbyRequest.Change change -> StandbyMessages.into(entry, change);
            case Request.PublishMember member -> entry.setClusterMemberAttrSet(of(member));
            case Request.SetHistory set -> entry.setClusterMemberAttrSet(of(MetaEntries.of(set)));
            case Request.PauseAutopilot pause -> entry.setClusterMemberAttrSet(of(MetaEntries.of(pause)));
            case Request.SetClusterVersion version -> entry.setClusterVersionSet(of(version));
            case Request.SetDowngrade set -> entry.setDowngradeInfoSet(of(set.downgrade()));
            case Request.Missing _ -> throw new IllegalArgumentException(request + " (expected: only inside a Txn)");
            case AuthRequest.Query _, StandbyRequest.Status _ ->
                throw new IllegalArgumentException(request + " (expected: a change)");
        };
    }

    private static RangeRequest of(Request.Range range) {
        Request.RangeOptions options = range.options();
        Request.RevisionFilter filter = options.filter();
        return RangeRequest.newBuilder()
                .setKey(ByteStrings.of(range.range().key()))
                .setRangeEnd(ByteStrings.of(range.range().end()))
                .setLimit(options.limit())
                .setRevision(range.revision())
                .setSortOrderValue(options.order().ordinal())
                .setSortTargetValue(options.target().ordinal())
                .setSerializable(range.serializable())
                .setKeysOnly(options.keysOnly())
                .setCountOnly(options.countOnly())
                .setMinModRevision(filter.minMod())
                .setMaxModRevision(filter.maxMod())
                .setMinCreateRevision(filter.minCreate())
                .setMaxCreateRevision(filter.maxCreate())
                .build();
    }

    private static PutRequest of(Request.Put put) {
        return PutRequest.newBuilder()
                .setKey(ByteStrings.of(put.key()))
                .setValue(ByteStrings.of(put.value()))
                .setLease(put.lease())
                .setPrevKv(put.prevKv())
                .setIgnoreValue(put.ignoreValue())
                .setIgnoreLease(put.ignoreLease())
                .build();
    }

    private static DeleteRangeRequest of(Request.DeleteRange delete) {
        return DeleteRangeRequest.newBuilder()
                .setKey(ByteStrings.of(delete.range().key()))
                .setRangeEnd(ByteStrings.of(delete.range().end()))
                .setPrevKv(delete.prevKv())
                .build();
    }

    private static TxnRequest of(Request.Txn txn) {
        TxnRequest.Builder builder = TxnRequest.newBuilder();
        for (Request.Compare compare : txn.compares()) {
            builder.addCompare(of(compare));
        }
        return builder.addAllSuccess(ops(txn.success()))
                .addAllFailure(ops(txn.failure()))
                .build();
    }

    static List<RequestOp> ops(List<Request.Op> ops) {
        return ops.stream().map(Proposals::op).toList();
    }

    private static RequestOp op(Request.Op op) {
        RequestOp.Builder builder = RequestOp.newBuilder();
        return switch (op) {
            case Request.Range range -> builder.setRequestRange(of(range)).build();
            case Request.Put put -> builder.setRequestPut(of(put)).build();
            case Request.DeleteRange delete ->
                builder.setRequestDeleteRange(of(delete)).build();
            case Request.Txn txn -> builder.setRequestTxn(of(txn)).build();
            case Request.Missing _ -> builder.build();
        };
    }

    private static Compare of(Request.Compare compare) {
        Compare.Builder builder = Compare.newBuilder()
                .setResultValue(
                        compare.result() == Request.Compare.Result.UNRECOGNIZED
                                ? UNRECOGNIZED_NUMBER
                                : compare.result().ordinal())
                .setTargetValue(
                        compare.target() == Request.Compare.Target.UNRECOGNIZED
                                ? UNRECOGNIZED_NUMBER
                                : compare.target().ordinal())
                .setKey(ByteStrings.of(compare.range().key()))
                .setRangeEnd(ByteStrings.of(compare.range().end()));
        return switch (compare.target()) {
            case VERSION -> builder.setVersion(compare.number()).build();
            case CREATE -> builder.setCreateRevision(compare.number()).build();
            case MOD -> builder.setModRevision(compare.number()).build();
            case LEASE -> builder.setLease(compare.number()).build();
            case VALUE -> builder.setValue(ByteStrings.of(compare.bytes())).build();
            case UNRECOGNIZED -> builder.build();
        };
    }

    private static CompactionRequest of(Request.Compact compact) {
        return CompactionRequest.newBuilder()
                .setRevision(compact.revision())
                .setPhysical(compact.physical())
                .build();
    }

    static LeaseGrantRequest of(Request.LeaseGrant grant) {
        return LeaseGrantRequest.newBuilder()
                .setID(grant.id())
                .setTTL(grant.ttlSeconds())
                .build();
    }

    private static LeaseRevokeRequest of(Request.LeaseRevoke revoke) {
        return LeaseRevokeRequest.newBuilder().setID(revoke.id()).build();
    }

    private static AlarmRequest of(Request.Alarm alarm) {
        return AlarmRequest.newBuilder()
                .setActionValue(alarm.action().ordinal())
                .setMemberID(alarm.memberId())
                .setAlarmValue(alarmNumber(alarm.type()))
                .build();
    }

    private static int alarmNumber(Request.AlarmType type) {
        return type == Request.AlarmType.UNRECOGNIZED
                ? UNRECOGNIZED_NUMBER
                : alarmType(type).getNumber();
    }

    static AlarmType alarmType(Request.AlarmType type) {
        return switch (type) {
            case NONE -> AlarmType.NONE;
            case NOSPACE -> AlarmType.NOSPACE;
            case CORRUPT -> AlarmType.CORRUPT;
            case UNRECOGNIZED -> AlarmType.UNRECOGNIZED;
        };
    }

    private static ClusterMemberAttrSetRequest of(Request.PublishMember member) {
        return ClusterMemberAttrSetRequest.newBuilder()
                .setMemberID(member.memberId())
                .setMemberAttributes(
                        Attributes.newBuilder().setName(member.name()).addAllClientUrls(member.clientUrls()))
                .build();
    }

    private static ClusterVersionSetRequest of(Request.SetClusterVersion version) {
        return ProtocolField.into(ClusterVersionSetRequest.newBuilder().setVer(version.version()), version.protocol())
                .build();
    }

    private static DowngradeInfoSetRequest of(Downgrade downgrade) {
        return DowngradeInfoSetRequest.newBuilder()
                .setEnabled(downgrade.enabled())
                .setVer(downgrade.targetVersion())
                .build();
    }
}
