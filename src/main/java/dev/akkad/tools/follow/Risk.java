package dev.akkad.tools.follow;

/**
 * What a {@link Check} has found.
 *
 * @param remedy one or more sentences; may be empty
 */
record Risk(Severity severity, String text, String remedy) {
    enum Severity {
        /** It may go wrong, or cannot be checked from here. */
        WARNING,
        /** It would go wrong. The operator may accept that. */
        FAILED,
        /** No cut-over can work. */
        FATAL
    }

    static Risk warning(String text, String remedy) {
        return new Risk(Severity.WARNING, text, remedy);
    }

    static Risk failure(String text, String remedy) {
        return new Risk(Severity.FAILED, text, remedy);
    }

    static Risk fatal(String text, String remedy) {
        return new Risk(Severity.FATAL, text, remedy);
    }
}
