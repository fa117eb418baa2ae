package dev.akkad.machine.request;

/** The permission required by a call that involves no keys. */
public enum Privilege {
    /** The caller has presented a user name. */
    AUTHENTICATED,
    /** The caller is an existing user, and its token is not outdated. */
    USER,
    /** The caller has the root role. */
    ROOT
}
