package dev.akkad.machine.request;

/**
 * The identity on whose behalf a request runs; recorded in its log entry.
 *
 * @param user the user name, empty = anonymous
 * @param authRevision the auth revision at which the user was authenticated, 0 = anonymous
 */
public record Principal(String user, long authRevision) {
    /** An anonymous caller: may do everything while authentication is disabled, and almost nothing otherwise. */
    public static final Principal NOBODY = new Principal("", 0);

    /**
     * The cluster itself, such as a leader revoking an expired lease; may do everything. No client can claim it,
     * because only members write the principal and real auth revisions start at 1.
     */
    public static final Principal SELF = new Principal("", -1);

    /** The same caller, to be judged by its permissions at a later auth revision instead of being called outdated. */
    public Principal at(long revision) {
        return authRevision > 0 ? new Principal(user, revision) : this;
    }

    public boolean isSelf() {
        return authRevision == -1 && user.isEmpty();
    }
}
