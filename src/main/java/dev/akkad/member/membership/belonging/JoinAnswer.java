package dev.akkad.member.membership.belonging;

import java.util.List;
import java.util.Objects;

/**
 * A peer's answer to a {@link JoinRequest}.
 *
 * @param id see each kind; otherwise 0
 * @param leaderUrls of the leader, who may not be in the asker's flags; may be empty
 * @param reason why the asker must wait, for its log
 * @param from the name of who answers
 * @param nonce of who answers, if that is a joiner and the addressee; otherwise 0
 */
public record JoinAnswer(
        Kind kind, long clusterId, long id, List<String> leaderUrls, String reason, String from, long nonce) {
    public enum Kind {
        /** The peer has never been in a term, and has found the asker at its URL. */
        NEW,
        /** It was still new when it found the asker there. */
        WAS_NEW,
        /** It cannot tell whether the asker's cluster has run. */
        UNDECIDED,
        /** The cluster has run. */
        RUNNING,
        /** The asker is the member with this id. */
        ADMITTED,
        /** An operator has removed the asker's member, and it is to stay out. */
        DISMISSED,
        /** The asker's member is removed, but it cannot be rebuilt until an operator makes way. */
        BLOCKED
    }

    public JoinAnswer {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(reason);
        leaderUrls = List.copyOf(leaderUrls);
        Objects.requireNonNull(from);
    }

    public static JoinAnswer of(Kind kind, long clusterId, long id) {
        return new JoinAnswer(kind, clusterId, id, List.of(), "", "", 0);
    }

    public static JoinAnswer undecided(String reason) {
        return new JoinAnswer(Kind.UNDECIDED, 0, 0, List.of(), reason, "", 0);
    }

    /** For a question that a stale name or a reused address has brought here. */
    public static JoinAnswer misaddressed(String name) {
        return undecided("its URL leads to " + name).by(name, 0);
    }

    public static JoinAnswer running(List<String> leaderUrls, String reason) {
        return new JoinAnswer(Kind.RUNNING, 0, 0, leaderUrls, reason, "", 0);
    }

    public JoinAnswer by(String name, long ownNonce) {
        return new JoinAnswer(kind, clusterId, id, leaderUrls, reason, name, ownNonce);
    }
}
