package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.request.MemberChange.Kind;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberPromoteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberPromoteResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberRemoveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberRemoveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberUpdateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberUpdateResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.member.client.Reply;
import java.util.List;
import java.util.function.Function;

/** {@code etcdserverpb.Cluster}: membership. As in etcd, headers carry no revision. */
public final class ClusterCalls {
    private ClusterCalls() {}

    public static void memberAdd(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        MemberAddRequest request = MemberAddRequest.parseFrom(message);
        Kind kind = request.getIsLearner() ? Kind.ADD_LEARNER : Kind.ADD;
        Reply<Outcome> reply = call.reply(ClusterCalls::sendAdded, Response.Members.class);
        call.member().changeMembers(kind, 0, List.copyOf(request.getPeerURLsList()), reply);
    }

    private static void sendAdded(GrpcCall call, Response.Members changed) {
        List<Member> members = protos(changed.members());
        Member added = members.stream()
                .filter(member -> member.getID() == changed.memberId())
                .findFirst()
                .orElseGet(Member::getDefaultInstance);
        call.complete(MemberAddResponse.newBuilder()
                .setHeader(header(call))
                .setMember(added)
                .addAllMembers(members)
                .build());
    }

    public static void memberRemove(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        long id = MemberRemoveRequest.parseFrom(message).getID();
        var response = MemberRemoveResponse.newBuilder();
        Reply<Outcome> reply =
                reply(call, members -> response.setHeader(header(call)).addAllMembers(members));
        call.member().changeMembers(Kind.REMOVE, id, List.of(), reply);
    }

    public static void memberUpdate(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        MemberUpdateRequest request = MemberUpdateRequest.parseFrom(message);
        var response = MemberUpdateResponse.newBuilder();
        Reply<Outcome> reply =
                reply(call, members -> response.setHeader(header(call)).addAllMembers(members));
        call.member().changeMembers(Kind.UPDATE, request.getID(), List.copyOf(request.getPeerURLsList()), reply);
    }

    public static void memberPromote(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        long id = MemberPromoteRequest.parseFrom(message).getID();
        var response = MemberPromoteResponse.newBuilder();
        Reply<Outcome> reply =
                reply(call, members -> response.setHeader(header(call)).addAllMembers(members));
        call.member().changeMembers(Kind.PROMOTE, id, List.of(), reply);
    }

    /** @param response builds the response from the membership after the change */
    private static Reply<Outcome> reply(GrpcCall call, Function<List<Member>, MessageLite.Builder> response) {
        return call.reply(
                (same, changed) ->
                        same.complete(response.apply(protos(changed.members())).build()),
                Response.Members.class);
    }

    private static ResponseHeader header(GrpcCall call) {
        return Origins.of(call).header(0);
    }

    public static void memberList(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        boolean linearizable = MemberListRequest.parseFrom(message).getLinearizable();
        call.member()
                .authorize(
                        Privilege.AUTHENTICATED,
                        call.reply((same, allowed) -> memberList(same, linearizable), Response.class));
    }

    private static void memberList(GrpcCall call, boolean linearizable) {
        if (linearizable) {
            call.member().linearize(call.reply((same, done) -> list(same), Response.class));
        } else {
            list(call);
        }
    }

    private static void list(GrpcCall call) {
        MemberListResponse.Builder response = MemberListResponse.newBuilder().setHeader(header(call));
        call.complete(
                response.addAllMembers(protos(call.loop().member().members())).build());
    }

    private static List<Member> protos(List<MemberRecord> members) {
        return members.stream().map(ClusterCalls::proto).toList();
    }

    private static Member proto(MemberRecord member) {
        return Member.newBuilder()
                .setID(member.id())
                .setName(member.name())
                .addAllPeerURLs(member.peerUrls())
                .addAllClientURLs(member.clientUrls())
                .setIsLearner(member.learner())
                .build();
    }
}
