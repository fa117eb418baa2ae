package dev.akkad.member;

import dev.akkad.raft.RaftSettings;

/** Raft's settings from a member's, and choices that are not Raft's to make. */
final class RaftTuning {
    private static final int INFLIGHT_APPENDS_MAX = 256;

    private RaftTuning() {}

    static RaftSettings of(MemberSettings settings) {
        return new RaftSettings(
                settings.memberId(),
                settings.timing().electionTicks(),
                settings.timing().heartbeatTicks(),
                settings.limits().queues().batchBytes(),
                INFLIGHT_APPENDS_MAX,
                settings.limits().queues().inflightBytes(),
                settings.timing().preVote());
    }
}
