package dev.akkad.base.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * A certificate that an endpoint depends on, and its file.
 *
 * @param mayBeRetired an authority that only the other side may need. It counts until it has expired
 */
record Expiry(Path file, Validity validity, boolean mayBeRetired) {
    /** A larger bundle is the system's, in which some authority is always about to expire. */
    private static final int OWN_AUTHORITIES_MAX = 10;

    private static final Comparator<X509Certificate> BY_END = Comparator.comparing(X509Certificate::getNotAfter);

    /** The candidates of one chain. Of authorities with the same subject, only the newest counts. */
    static List<Expiry> of(
            Path file, List<X509Certificate> chain, @Nullable Path bundle, List<X509Certificate> authorities) {
        List<Expiry> all = new ArrayList<>();
        List<X509Certificate> needed = needed(chain, authorities);
        needed.forEach(certificate -> all.add(new Expiry(file, Validity.of(certificate), false)));
        newestOfEachSubject(chain).forEach(certificate -> all.add(new Expiry(file, Validity.of(certificate), true)));
        if (bundle != null) {
            X500Principal issuer = needed.get(needed.size() - 1).getIssuerX500Principal();
            authorities.stream()
                    .max(Comparator.comparing((X509Certificate each) ->
                                    each.getSubjectX500Principal().equals(issuer))
                            .thenComparing(BY_END))
                    .ifPresent(authority -> all.add(new Expiry(bundle, Validity.of(authority), false)));
        }
        if (bundle != null && authorities.size() <= OWN_AUTHORITIES_MAX) {
            newestOfEachSubject(authorities)
                    .forEach(authority -> all.add(new Expiry(bundle, Validity.of(authority), true)));
        }
        return all;
    }

    /** The leaf and its newest issuers, up to one that the bundle has too. The chain's other certificates are spare. */
    private static List<X509Certificate> needed(List<X509Certificate> chain, List<X509Certificate> authorities) {
        List<X509Certificate> needed = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(chain.get(0));
        while (next.isPresent()) {
            X509Certificate last = next.get();
            needed.add(last);
            next = Stream.concat(authorities.stream(), chain.stream())
                    .filter(issuer -> hasSigned(issuer, last))
                    .max(BY_END)
                    .filter(issuer -> !authorities.contains(issuer) && !needed.contains(issuer));
        }
        return needed;
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static Collection<X509Certificate> newestOfEachSubject(List<X509Certificate> certificates) {
        return certificates.stream()
                .collect(Collectors.toMap(
                        X509Certificate::getSubjectX500Principal, each -> each, BinaryOperator.maxBy(BY_END)))
                .values();
    }

    /** Of those that are due, the first to expire; if none is, the first to be due. */
    static Optional<Expiry> mostUrgent(List<Expiry> candidates, Instant now) {
        List<Expiry> all = candidates.stream()
                .filter(each ->
                        !each.mayBeRetired() || now.isBefore(each.validity().notAfter()))
                .toList();
        return all.stream()
                .filter(each -> each.isDue(now))
                .min(Comparator.comparing(each -> each.validity().notAfter()))
                .or(() -> all.stream()
                        .min(Comparator.comparing(each -> each.validity().renewalDue())));
    }

    boolean isDue(Instant now) {
        return !now.isBefore(validity.renewalDue());
    }

    /** The text changes once a day, and at the expiry. */
    String warning(Instant now) {
        long days = Duration.between(now, validity.notAfter()).abs().toDays();
        return now.isAfter(validity.notAfter())
                ? "a certificate in %s expired at %s, %d days ago; new connections fail"
                        .formatted(file, validity.notAfter(), days)
                : "a certificate in %s expires at %s, in %d days".formatted(file, validity.notAfter(), days);
    }
}
