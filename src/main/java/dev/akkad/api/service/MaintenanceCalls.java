package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.metrics.ServerVersion;
import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.Requests;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DefragmentResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.DowngradeInfo;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MoveLeaderRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MoveLeaderResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.member.client.MemberStatus;

/** {@code etcdserverpb.Maintenance} without Snapshot and Downgrade. */
public final class MaintenanceCalls {
    /** etcd reports the negative number of its flag. 0 means that a server is too old to have the field. */
    private static final long NO_QUOTA = -1;

    private MaintenanceCalls() {}

    /** Answered from local state, so it works without a leader. */
    public static void status(GrpcCall call, byte[] emptyMessage) {
        call.member().authorize(Privilege.AUTHENTICATED, call.reply((same, allowed) -> status(same), Response.class));
    }

    private static void status(GrpcCall call) {
        MemberStatus status = call.loop().member().status();
        ServerVersion version = call.loop().settings().version();
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(Origins.of(status).header(status.store().revision()))
                .setVersion(version.server())
                .setDbSize(status.store().sizeBytes())
                .setDbSizeInUse(status.store().sizeInUseBytes())
                .setDbSizeQuota(
                        status.store().quotaBytes() == 0
                                ? NO_QUOTA
                                : status.store().quotaBytes())
                .setLeader(status.leaderId())
                .setRaftIndex(status.raft().committed())
                .setRaftAppliedIndex(status.raft().applied())
                .setRaftTerm(status.raft().appliedTerm())
                .setIsLearner(status.learner())
                .setStorageVersion(status.version().cluster());
        Downgrade downgrade = status.version().downgrade();
        // As in etcd, present but empty before the first downgrade.
        response.setDowngradeInfo(
                downgrade == null
                        ? DowngradeInfo.getDefaultInstance()
                        : DowngradeInfo.newBuilder()
                                .setEnabled(downgrade.enabled())
                                .setTargetVersion(downgrade.targetVersion())
                                .build());
        if (status.leaderId() == 0) {
            response.addErrors(EtcdError.NO_LEADER.text());
        }
        for (Response.AlarmMember alarm : status.alarms()) {
            response.addErrors("memberID:" + Long.toUnsignedString(alarm.memberId()) + " alarm:" + alarm.type());
        }
        EtcdError notServing = status.mode().refusal();
        if (notServing != null) {
            response.addErrors(notServing.text());
        }
        call.complete(response.build());
    }

    public static void alarm(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AlarmRequest alarm = AlarmRequest.parseFrom(message);
        EtcdError refusal = Requests.refusal(alarm);
        if (refusal != null) {
            call.refuse(refusal);
        } else {
            KvCalls.submit(call, Requests.of(alarm));
        }
    }

    /** The answer has no header, as in etcd. */
    public static void defragment(GrpcCall call, byte[] emptyMessage) {
        call.member()
                .defragment(call.reply(
                        (same, done) -> same.complete(DefragmentResponse.getDefaultInstance()), Response.class));
    }

    /** The answer has no header, as in etcd. */
    public static void moveLeader(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        long target = MoveLeaderRequest.parseFrom(message).getTargetID();
        call.member()
                .moveLeader(
                        target,
                        call.reply(
                                (same, done) -> same.complete(MoveLeaderResponse.getDefaultInstance()),
                                Response.class));
    }

    public static void hash(GrpcCall call, byte[] emptyMessage) {
        call.member().hash(call.reply(KvCalls::answer, Response.class));
    }

    public static void hashKv(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        long revision = HashKVRequest.parseFrom(message).getRevision();
        call.member().hashKv(revision, call.reply(KvCalls::answer, Response.class));
    }
}
