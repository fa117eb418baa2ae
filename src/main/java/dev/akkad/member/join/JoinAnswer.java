package dev.akkad.member.join;

import java.util.List;
import java.util.Objects;

/**
 * A peer's answer to a {@link JoinRequest}.
 *
 * @param id see each kind; otherwise 0
 * @param leaderUrls of the leader, who may not be in the asker's flags; may be empty
 * @param reason why the asker must wait, for its log
 */
public record JoinAnswer(Kind kind, long clusterId, long id, List<String> leaderUrls, String reason) {
    public enum Kind {
        /** The peer has never been in a term. The id is its nonce. */
        NEW,
        /** It was still new when it first saw the asker's nonce. */
        WAS_NEW,
        /** It cannot tell whether the asker's cluster has run. */
        UNDECIDED,
        /** The cluster has run. The id is that of the member whose data the asker has lost, as the leader knows it. */
        RUNNING,
        /** No member has the asker's name or URLs, and the leader is about to add one. */
        ADDING,
        /** Autopilot has added the learner with this id: for the asker, or for an earlier disk of its host. */
        ADDED,
        /** The asker is the member with this id, which an operator has added. */
        ADMITTED
    }

    public JoinAnswer {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(reason);
        leaderUrls = List.copyOf(leaderUrls);
    }

    public static JoinAnswer of(Kind kind, long clusterId, long id) {
        return new JoinAnswer(kind, clusterId, id, List.of(), "");
    }

    public static JoinAnswer undecided(String reason) {
        return new JoinAnswer(Kind.UNDECIDED, 0, 0, List.of(), reason);
    }

    public static JoinAnswer running(long lostId, List<String> leaderUrls, String reason) {
        return new JoinAnswer(Kind.RUNNING, 0, lostId, leaderUrls, reason);
    }
}
