package dev.akkad.member.consensus.pair;

import dev.akkad.raft.PairView;

/**
 * Since when the pair has not worked: the leader and its peer have not heard each other, or an entry that is durable
 * here has waited for its commit. The latter shows that the other member's disk hangs.
 *
 * @param lastRole at the last contact; a leader steps down before it claims
 * @param committed the commit index at {@code committedAt}
 */
record Outage(LastRole lastRole, double heardAt, long committed, double committedAt) {
    static final Outage AT_START = new Outage(LastRole.NONE, 0, 0, 0);

    enum LastRole {
        NONE,
        LEADER,
        FOLLOWER
    }

    Outage after(PairView view, double now, int electionTicks) {
        boolean isStalled = view.durable() > view.committed() && view.committed() == committed;
        double nextCommittedAt = isStalled ? committedAt : now;
        if (view.silentTicks().isEmpty()) {
            return new Outage(lastRole, heardAt, view.committed(), nextCommittedAt);
        }
        return new Outage(
                view.leads() ? LastRole.LEADER : LastRole.FOLLOWER,
                now - (double) view.silentTicks().getAsLong() / electionTicks,
                view.committed(),
                lastRole == LastRole.NONE ? now : nextCommittedAt); // the first leader needs time to commit
    }

    double since() {
        return Math.min(heardAt, committedAt);
    }
}
