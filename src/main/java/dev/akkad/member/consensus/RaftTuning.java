package dev.akkad.member.consensus;

import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.raft.RaftSettings;

/** Derives the core's settings from the member's. */
public final class RaftTuning {
    /** A follower whose disk pauses acknowledges nothing, and must still get the entries to run ahead. */
    public static final int INFLIGHT_APPENDS_MAX = 4_096;

    private RaftTuning() {}

    public static RaftSettings of(MemberSettings settings) {
        return new RaftSettings(
                settings.memberId(),
                settings.timing().electionTicks(),
                settings.timing().heartbeatTicks(),
                settings.limits().queues().batchBytes(),
                INFLIGHT_APPENDS_MAX,
                // A follower that pauses leaves them on the heap.
                Math.min(
                        settings.limits().queues().inflightBytes(),
                        settings.limits().heap().plan().inflightBytes()),
                settings.timing().preVote());
    }
}
