package dev.akkad.member.membership;

import dev.akkad.member.peer.state.PeerReplicas;
import dev.akkad.raft.Raft;

/** The replicas among the learners of the membership in force. */
public record Replicas(Raft raft, PeerReplicas announced) {
    public boolean contains(long id) {
        return announced.contains(id) && raft.membership().isAddedLearner(id);
    }

    /** A joining learner needs its snapshot before it has announced what it is. */
    public boolean mayContain(long id) {
        return announced.mayContain(id) && raft.membership().isAddedLearner(id);
    }
}
