package dev.akkad.member.peer.state;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which peers run with {@code --replica}, by their {@code PeerProbe} messages. Ask about learners only: the flag means
 * nothing on a voter. Thread-safe.
 */
public final class PeerReplicas {
    private final Map<Long, Boolean> told = new ConcurrentHashMap<>();

    public void told(long member, boolean isReplica) {
        told.put(member, isReplica);
    }

    /** Forgets removed members. */
    public void keepOnly(Collection<Long> others) {
        told.keySet().retainAll(others);
    }

    public boolean contains(long learner) {
        return told.getOrDefault(learner, false);
    }

    /** Also true for a learner that has not been heard since this member started. */
    public boolean mayContain(long learner) {
        return told.getOrDefault(learner, true);
    }
}
