package dev.akkad.tools.setup;

import dev.akkad.base.tls.Validity;
import java.time.Instant;

/** One line of {@code akkadutl certificates}. @param file relative to the directory */
public record CertificateRow(String file, Instant expiry, State state) {
    public enum State {
        VALID,
        /** By the rule of the members' own warning. */
        DUE,
        EXPIRED,
        REVOKED
    }

    static CertificateRow of(String file, Validity validity, boolean isRevoked, Instant now) {
        return new CertificateRow(file, validity.notAfter(), stateOf(validity, isRevoked, now));
    }

    private static State stateOf(Validity validity, boolean isRevoked, Instant now) {
        if (isRevoked) {
            return State.REVOKED;
        }
        if (now.isAfter(validity.notAfter())) {
            return State.EXPIRED;
        }
        return now.isBefore(validity.renewalDue()) ? State.VALID : State.DUE;
    }

    public boolean needsRenewal() {
        return state == State.DUE || state == State.EXPIRED;
    }
}
