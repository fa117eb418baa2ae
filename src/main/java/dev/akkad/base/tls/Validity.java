package dev.akkad.base.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** The validity period of a certificate. */
public record Validity(Instant notBefore, Instant notAfter) {
    private static final Duration NOTICE_MAX = Duration.ofDays(30);

    /** Automatic renewal is usual with a third or half left, and must cause no warning. */
    private static final int NOTICES_PER_LIFETIME = 5;

    static Validity of(X509Certificate certificate) {
        return new Validity(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    /** From when its expiry is announced. */
    public Instant renewalDue() {
        Duration share = Duration.between(notBefore, notAfter).dividedBy(NOTICES_PER_LIFETIME);
        return notAfter.minus(share.compareTo(NOTICE_MAX) < 0 ? share : NOTICE_MAX);
    }
}
