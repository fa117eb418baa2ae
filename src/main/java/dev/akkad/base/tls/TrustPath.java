package dev.akkad.base.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A chain that PKIX has accepted, and the further checks that Go makes on it.
 *
 * @param signed from the peer's leaf upwards; empty if the leaf itself is trusted
 */
record TrustPath(List<X509Certificate> signed, X509Certificate trusted) {
    private static final String ANY_USE = "2.5.29.37.0";
    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final String NOT_AUTHORIZED =
            "x509: a root or intermediate certificate is not authorized to sign for this name";
    static final String WRONG_USE = "x509: certificate specifies an incompatible key usage";

    /** Why Go would reject the path for this extended key usage; empty if it would accept it. */
    Optional<String> flaw(String use) throws CertificateException {
        for (X509Certificate certificate : signed) {
            if (certificate.getSigAlgName().startsWith("SHA1")) {
                return Optional.of("x509: cannot verify signature: insecure algorithm " + certificate.getSigAlgName());
            }
            if (!allows(certificate, use)) {
                return Optional.of(WRONG_USE);
            }
        }
        try {
            trusted.checkValidity();
        } catch (CertificateException e) {
            return Optional.of(
                    "x509: certificate has expired or is not yet valid: " + trusted.getSubjectX500Principal());
        }
        if (trusted.getBasicConstraints() >= 0 && signed.size() - 1 > trusted.getBasicConstraints()) {
            return Optional.of("x509: too many intermediates for path length constraint");
        }
        if (!signed.isEmpty() && HostNames.hasMalformedNames(signed.get(0))) {
            return Optional.of("x509: invalid subject alternative names");
        }
        for (X509Certificate issuer : unappliedConstraints()) {
            if (!areNamesPermitted(issuer)) {
                return Optional.of(NOT_AUTHORIZED);
            }
        }
        if (reachesExcludedHost()) {
            return Optional.of(NOT_AUTHORIZED);
        }
        return allows(trusted, use) ? Optional.empty() : Optional.of(WRONG_USE);
    }

    static boolean allows(X509Certificate certificate, String use) throws CertificateException {
        List<String> uses = certificate.getExtendedKeyUsage();
        return uses == null || uses.contains(use) || uses.contains(ANY_USE);
    }

    /** The issuers whose name constraints PKIX has left out: the trusted one, and all if it cannot read the names. */
    private List<X509Certificate> unappliedConstraints() {
        if (signed.isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        signed.stream().skip(hasReadableNames(signed.get(0)) ? signed.size() : 1), Stream.of(trusted))
                .filter(issuer -> issuer.getExtensionValue(NAME_CONSTRAINTS) != null)
                .toList();
    }

    /** The JDK compares names letter by letter, so a wildcard or a final dot would evade an exclusion. */
    private boolean reachesExcludedHost() {
        List<String> names = signed.isEmpty() ? List.of() : HostNames.alternatives(signed.get(0), HostNames.DNS_NAME);
        return Stream.concat(signed.stream().skip(1), Stream.of(trusted))
                .flatMap(TrustPath::excludedDomains)
                .anyMatch(domain -> names.stream().anyMatch(name -> HostNames.reaches(name, domain)));
    }

    private static Stream<String> excludedDomains(X509Certificate issuer) {
        return Stream.ofNullable(issuer.getExtensionValue(NAME_CONSTRAINTS))
                .flatMap(extension -> Der.find(Der.content(extension), Der.FIELD + 1).stream())
                .flatMap(subtrees -> Der.inside(subtrees).stream())
                .flatMap(subtree -> Der.find(subtree, Der.PRIMITIVE_FIELD + HostNames.DNS_NAME).stream())
                .map(name -> new String(Der.content(name), StandardCharsets.US_ASCII));
    }

    private static boolean hasReadableNames(X509Certificate certificate) {
        try {
            return certificate.getSubjectAlternativeNames() != null;
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    private boolean areNamesPermitted(X509Certificate issuer) throws CertificateException {
        X509CertSelector permitting = new X509CertSelector();
        try {
            for (int kind : List.of(HostNames.DNS_NAME, HostNames.IP_ADDRESS)) {
                for (String name : HostNames.alternatives(signed.get(0), kind)) {
                    permitting.addPathToName(kind, name.replaceAll("[*_]", "x--x")); // the JDK parses neither
                }
            }
        } catch (IOException e) {
            throw new CertificateException("x509: " + e.getMessage(), e);
        }
        return permitting.match(issuer);
    }
}
