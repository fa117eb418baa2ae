package dev.akkad.api.service;

import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.wire.Origin;
import dev.akkad.member.client.BriefStatus;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberStatus;

/** The cluster id, member id and term for response headers. As in etcd, it is the last applied term. */
final class Origins {
    private Origins() {}

    static Origin of(MemberStatus status) {
        return new Origin(status.clusterId(), status.memberId(), status.raft().appliedTerm());
    }

    static Origin of(GrpcCall call) {
        BriefStatus status = call.loop().member().briefStatus();
        return new Origin(status.clusterId(), status.memberId(), status.appliedTerm());
    }

    /** For a response that was made when {@code revision} was the current one, which may be a while ago. */
    static Origin at(GrpcCall call, long revision) {
        Member member = call.loop().member();
        BriefStatus status = member.briefStatus();
        return new Origin(status.clusterId(), status.memberId(), member.termAt(revision));
    }
}
