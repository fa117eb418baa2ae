package dev.akkad.member.consensus;

import dev.akkad.member.peer.state.Distances;
import dev.akkad.member.peer.state.PeerReports;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RoleName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader announces its durable index, so that its followers commit by themselves. That saves a
 * follower's write the round trip to the leader's nearest voter, but makes reads wait for a follower's disk. So the
 * leader announces only while that voter is distant, and both followers' disks keep up and have room.
 */
final class AnnouncementPolicy {
    /** Distances and reports change seldom, and take locks. */
    private static final long SURVEY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final class Voter {
        private final long id;
        private final FollowerDisk disk;
        private long roundTripNanos;
        private boolean isFit;

        Voter(long id, long nowNanos) {
            this.id = id;
            this.disk = new FollowerDisk(nowNanos);
        }
    }

    private final MemberEnvironment env;
    private final Distances distances;
    private final PeerReports reports;
    private final List<Voter> followers = new ArrayList<>();
    private long surveyedNanos;

    AnnouncementPolicy(MemberEnvironment env, PeerState peers) {
        this.env = env;
        this.distances = peers.distances;
        this.reports = peers.reports;
    }

    /** Call once per turn; null = there is no news. */
    @Nullable
    Input next(Raft raft) {
        boolean leads = raft.role() == RoleName.LEADER;
        if (!leads) {
            followers.clear();
        }
        // The disks are timed even while the majority is near, so that a change of the distance hides no stall.
        boolean gains = leads && followersKeepUp(raft) && distances.isMajorityDistant();
        boolean isWanted = leads && env.settings().timing().announcing().isOn(gains);
        env.meters().raft().announces.lazySet(isWanted && raft.mayAnnounce());
        return isWanted == raft.wantsToAnnounce() ? null : new Input.Announce(isWanted);
    }

    private boolean followersKeepUp(Raft raft) {
        if (raft.membership().voters().size() == 1) {
            return false;
        }
        long now = env.clock().monotonicNanos();
        if (followers.isEmpty() || now - surveyedNanos >= SURVEY_NANOS) {
            survey(raft, now);
        }
        boolean doAllKeepUp = true;
        for (Voter voter : followers) {
            // Without the distance, the round trip would count as the disk's lag.
            boolean isMeasured = voter.roundTripNanos > 0;
            if (isMeasured) {
                voter.disk.observe(raft.durable(), raft.matchIndex(voter.id), voter.roundTripNanos, now);
            }
            doAllKeepUp &= isMeasured && voter.isFit && voter.disk.keepsUp(distances.majorityNanos(), now);
        }
        return doAllKeepUp;
    }

    private void survey(Raft raft, long nowNanos) {
        surveyedNanos = nowNanos;
        followers.removeIf(voter -> !raft.membership().isVoter(voter.id));
        for (long id : raft.membership().voters()) {
            if (id != raft.id() && followers.stream().noneMatch(voter -> voter.id == id)) {
                followers.add(new Voter(id, nowNanos));
            }
        }
        for (Voter voter : followers) {
            voter.roundTripNanos = distances.nanosTo(voter.id);
            voter.isFit = raft.recentlyActive(voter.id) && !reports.isNearlyFull(voter.id);
        }
    }
}
