package dev.akkad.base.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathChecker;
import java.security.cert.PKIXParameters;
import java.security.cert.PKIXReason;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The trusted authorities of one endpoint, and PKIX path building towards them. Checks no key usage of the leaf. */
final class Authorities {
    /** Bounds the search for a path, as in Go, because an unauthenticated peer chooses the chain. */
    private static final int STEPS_MAX = 100;

    private static final int SIGNS_CERTIFICATES = 5;
    private static final String UNKNOWN = "x509: certificate signed by unknown authority";

    private final List<X509Certificate> trusted;
    private final List<X509Certificate> anchors;

    /** @param given empty = the JDK's trust store */
    Authorities(List<X509Certificate> given) throws GeneralSecurityException {
        this.trusted = given.isEmpty() ? ofTheJdk() : List.copyOf(given);
        this.anchors = trusted.stream().filter(Authorities::mayIssue).toList();
    }

    /** A trusted certificate that is not a CA vouches only for itself. */
    private static boolean mayIssue(X509Certificate certificate) {
        boolean[] uses = certificate.getKeyUsage();
        return certificate.getVersion() < 3
                || certificate.getBasicConstraints() >= 0 && (uses == null || uses[SIGNS_CERTIFICATES]);
    }

    private static List<X509Certificate> ofTheJdk() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }

    boolean trusts(X509Certificate certificate) {
        return trusted.contains(certificate);
    }

    X509Certificate[] all() {
        return trusted.toArray(X509Certificate[]::new);
    }

    /**
     * @param chain as presented: the leaf first, then its issuers in any order, possibly among unrelated ones
     * @return every valid path to a trusted certificate; at least one
     */
    List<TrustPath> paths(X509Certificate[] chain) throws CertificateException {
        if (trusted.contains(chain[0])) {
            return List.of(new TrustPath(List.of(), chain[0]));
        }
        List<TrustPath> found = new ArrayList<>();
        Deque<List<X509Certificate>> paths = new ArrayDeque<>();
        paths.add(List.of(chain[0] instanceof SubjectlessCertificate leaf ? leaf.readable() : chain[0]));
        CertificateException refusal = new CertificateException(UNKNOWN);
        for (int step = 0; step < STEPS_MAX && !paths.isEmpty(); step++) {
            List<X509Certificate> path = paths.remove();
            Principal issuer = path.get(path.size() - 1).getIssuerX500Principal();
            Predicate<X509Certificate> hasIssued =
                    other -> other.getSubjectX500Principal().equals(issuer);
            for (X509Certificate anchor : anchors) {
                try {
                    if (hasIssued.test(anchor)) {
                        validate(path, anchor);
                        found.add(new TrustPath(path, anchor));
                    }
                } catch (GeneralSecurityException e) {
                    refusal = new CertificateException(inGoWords(e, path, anchor));
                }
            }
            Stream.of(chain)
                    .filter(hasIssued)
                    .filter(next -> !path.contains(next) && !trusted.contains(next))
                    .forEach(next -> paths.add(
                            Stream.concat(path.stream(), Stream.of(next)).toList()));
        }
        if (found.isEmpty()) {
            throw refusal;
        }
        return found;
    }

    private static String inGoWords(
            GeneralSecurityException failure, List<X509Certificate> path, X509Certificate anchor) {
        if (failure instanceof CertPathValidatorException invalid) {
            CertPathValidatorException.Reason reason = invalid.getReason();
            X509Certificate certificate = path.get(Math.max(0, invalid.getIndex()));
            if (reason == BasicReason.EXPIRED) {
                return outOfDate("after", certificate.getNotAfter().toInstant());
            }
            if (reason == BasicReason.NOT_YET_VALID) {
                return outOfDate("before", certificate.getNotBefore().toInstant());
            }
            if (reason == BasicReason.INVALID_SIGNATURE || reason == PKIXReason.NO_TRUST_ANCHOR) {
                return UNKNOWN + " (possibly because of \"" + failure.getMessage()
                        + "\" while trying to verify candidate authority certificate \""
                        + HostNames.commonName(anchor) + "\")";
            }
        }
        return "x509: " + failure.getMessage();
    }

    /** Go also prints the current time, which the log line has anyway. */
    private static String outOfDate(String side, Instant limit) {
        return "x509: certificate has expired or is not yet valid: current time is " + side + " " + limit;
    }

    /**
     * The anchor is only a name and a key. Given its certificate, PKIX would demand the key id and serial number that
     * the path names, which change when an authority is issued again with the same key.
     */
    private static void validate(List<X509Certificate> path, X509Certificate anchor) throws GeneralSecurityException {
        PKIXParameters parameters = new PKIXParameters(
                Set.of(new TrustAnchor(anchor.getSubjectX500Principal(), anchor.getPublicKey(), null)));
        parameters.addCertPathChecker(new DistributionPoints());
        parameters.setRevocationEnabled(false);
        parameters.setPolicyQualifiersRejected(false);
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
    }

    /** Lets the places of revocation lists be critical, as Go does. Neither fetches a list. */
    private static final class DistributionPoints extends PKIXCertPathChecker {
        private static final String EXTENSION = "2.5.29.31";

        @Override
        public void init(boolean isForward) {}

        @Override
        public boolean isForwardCheckingSupported() {
            return true;
        }

        @Override
        public Set<String> getSupportedExtensions() {
            return Set.of(EXTENSION);
        }

        @Override
        public void check(Certificate certificate, Collection<String> unresolved) {
            unresolved.remove(EXTENSION);
        }
    }
}
