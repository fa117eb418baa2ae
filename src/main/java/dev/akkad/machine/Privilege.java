package dev.akkad.machine;

/** What a call needs that is about no keys. */
public enum Privilege {
    /** To have shown a name. */
    AUTHENTICATED,
    /** To have the role root. */
    ROOT
}
