package dev.akkad.differ;

import java.io.Serial;

/** akkad behaved differently from its judge. */
final class Difference extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String where;

    /** @param where the call or stream concerned; equal for two differences with the same cause */
    Difference(String where, String what) {
        super(where + ": " + what);
        this.where = where;
    }

    String where() {
        return where;
    }
}
