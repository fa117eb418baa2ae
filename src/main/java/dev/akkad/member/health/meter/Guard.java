package dev.akkad.member.health.meter;

/**
 * What protects a member while it works, and fails without stopping it. A report has one bit for each, in this order.
 */
public enum Guard {
    CLIENT_TLS,
    PEER_TLS,
    AUDIT_LOG,
    CLIENT_LIMITS,
    INITIAL_AUTH,
    PEER_URLS;

    public long bit() {
        return 1L << ordinal();
    }
}
