package dev.akkad.machine.request;

/** The permission required by a call that involves no keys. */
public enum Privilege {
    /** The caller has presented a user name. */
    AUTHENTICATED,
    /** The caller has the root role. */
    ROOT
}
