package dev.akkad.member.client;

/** What {@code --initial-auth} still asks of a member's cluster. */
public enum InitialAuthState {
    /** Nothing: the flag is not set, authentication is on, or root has turned it off. */
    SETTLED,
    /** The cluster is a standby, and turns authentication on when it takes over. */
    DUE_AT_TAKEOVER,
    /** The cluster serves everybody, and root has not said that it should. */
    UNDECIDED
}
