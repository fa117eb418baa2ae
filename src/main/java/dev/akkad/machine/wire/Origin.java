package dev.akkad.machine.wire;

import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;

/** The part of a response header that does not depend on the request: cluster, member and term. */
public record Origin(long clusterId, long memberId, long raftTerm) {
    public ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(memberId)
                .setRevision(revision)
                .setRaftTerm(raftTerm)
                .build();
    }
}
