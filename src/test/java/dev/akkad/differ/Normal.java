package dev.akkad.differ;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseStatus;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import java.util.Comparator;
import java.util.List;

/**
 * Normalizes responses: ids, ports, sizes and log indexes become 1 where they have the expected value, and are kept
 * otherwise. Lists with unspecified order are sorted. A replica and its voter count as one member.
 */
final class Normal {
    private Normal() {}

    static Message of(Side side, Message response) {
        Message.Builder builder = response.toBuilder();
        FieldDescriptor header = response.getDescriptorForType().findFieldByName("header");
        if (header != null && response.hasField(header)) {
            builder.setField(header, header(side, (ResponseHeader) response.getField(header)));
        }
        Message normal = builder.build();
        if (normal instanceof StatusResponse status) {
            return status(side, status);
        }
        if (normal instanceof MemberListResponse members) {
            return members(side, members);
        }
        if (normal instanceof LeaseLeasesResponse leases) {
            return leases(leases);
        }
        return normal instanceof LeaseTimeToLiveResponse timeToLive ? timeToLive(timeToLive) : normal;
    }

    static ResponseHeader header(Side side, ResponseHeader header) {
        return header.toBuilder()
                .setClusterId(known(header.getClusterId(), side.clusterId()))
                .setMemberId(known(header.getMemberId(), side.memberId()))
                .setRaftTerm(positive(header.getRaftTerm()))
                .build();
    }

    private static StatusResponse status(Side side, StatusResponse status) {
        // Go's protobuf prints one or two spaces between fields, depending on the build; 3.5 adds one at the end.
        List<String> errors = status.getErrorsList().stream()
                .map(error -> error.replace("  ", " ").stripTrailing())
                .toList();
        long voter = side.member().voter();
        return status.toBuilder()
                .clearErrors()
                .addAllErrors(errors)
                .setVersion(status.getVersion().isEmpty() ? "" : "version")
                .setDbSize(positive(status.getDbSize()))
                .setDbSizeInUse(positive(status.getDbSizeInUse()))
                .setLeader(known(status.getLeader(), voter == 0 ? side.memberId() : voter))
                .setIsLearner(status.getIsLearner() != (voter != 0))
                .setRaftIndex(positive(status.getRaftIndex()))
                .setRaftAppliedIndex(positive(status.getRaftAppliedIndex()))
                .setRaftTerm(positive(status.getRaftTerm()))
                .build();
    }

    private static MemberListResponse members(Side side, MemberListResponse members) {
        MemberListResponse.Builder builder = members.toBuilder().clearMembers();
        long voter = side.member().voter();
        members.getMembersList().stream()
                .filter(member -> member.getID() != voter)
                .forEach(builder::addMembers);
        for (Member.Builder member : builder.getMembersBuilderList()) {
            if (voter != 0) {
                member.setName(member.getName().replace("m2", "m1")).setIsLearner(!member.getIsLearner());
            }
            member.setID(known(member.getID(), side.memberId()));
            replace(member, side.member().peerUrl(), side.member().clientUrl());
        }
        return builder.build();
    }

    private static void replace(Member.Builder member, String peerUrl, String clientUrl) {
        for (int i = 0; i < member.getPeerURLsCount(); i++) {
            member.setPeerURLs(i, member.getPeerURLs(i).replace(peerUrl, "peer url"));
        }
        for (int i = 0; i < member.getClientURLsCount(); i++) {
            member.setClientURLs(i, member.getClientURLs(i).replace(clientUrl, "client url"));
        }
    }

    /** The specified order is by remaining time, which is nearly equal for leases granted together. */
    private static LeaseLeasesResponse leases(LeaseLeasesResponse leases) {
        List<LeaseStatus> sorted = leases.getLeasesList().stream()
                .sorted(Comparator.comparingLong(LeaseStatus::getID))
                .toList();
        return leases.toBuilder().clearLeases().addAllLeases(sorted).build();
    }

    private static LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveResponse response) {
        var keys = response.getKeysList().stream()
                .sorted(com.google.protobuf.ByteString.unsignedLexicographicalComparator())
                .toList();
        return response.toBuilder().clearKeys().addAllKeys(keys).build();
    }

    private static long known(long id, long expected) {
        return id == expected ? 1 : id;
    }

    private static long positive(long number) {
        return number > 0 ? 1 : number;
    }
}
