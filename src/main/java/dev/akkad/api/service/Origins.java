package dev.akkad.api.service;

import dev.akkad.api.call.GrpcCall;
import dev.akkad.member.BriefStatus;
import dev.akkad.member.MemberStatus;
import dev.akkad.wire.Origin;

/** The cluster id, member id and term for response headers. */
final class Origins {
    private Origins() {}

    static Origin of(MemberStatus status) {
        return new Origin(status.clusterId(), status.memberId(), status.raft().term());
    }

    static Origin of(GrpcCall call) {
        BriefStatus status = call.loop().member().briefStatus();
        return new Origin(status.clusterId(), status.memberId(), status.term());
    }
}
