package dev.akkad.it.forms;

/**
 * Which servers accept a form.
 *
 * @param reason why they differ, in the words of the manual; empty if they agree
 */
record Accepted(boolean byEtcd, boolean byAkkad, String reason) {
    static final Accepted BOTH = new Accepted(true, true, "");
    static final Accepted NEITHER = new Accepted(false, false, "");

    /** To refuse it would break a client that works today, and would keep nobody out. */
    static final Accepted HARMLESS = new Accepted(false, true, "");

    static Accepted onlyByEtcd(String reason) {
        return new Accepted(true, false, reason);
    }
}
