package dev.akkad.base.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** Matches certificates against host names by Go's rules, which never use the common name as a host. */
final class HostNames {
    static final int DNS_NAME = 2;
    static final int IP_ADDRESS = 7;
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";

    private HostNames() {}

    /** Whether the certificate is valid for a host: a name, or an address with or without brackets. */
    static boolean matches(X509Certificate certificate, String host) {
        String wanted = Addresses.unbracketed(host);
        return Addresses.isLiteral(wanted)
                ? alternatives(certificate, IP_ADDRESS).stream().anyMatch(name -> sameAddress(name, wanted))
                : alternatives(certificate, DNS_NAME).stream().anyMatch(name -> covers(name, wanted));
    }

    /** Whether one of the certificate's names has the host's address. */
    static boolean resolvesTo(X509Certificate certificate, String host) {
        List<InetAddress> wanted = lookUp(host);
        return alternatives(certificate, DNS_NAME).stream()
                .flatMap(name -> lookUp(name).stream())
                .anyMatch(wanted::contains);
    }

    private static List<InetAddress> lookUp(String name) {
        try {
            return List.of(InetAddress.getAllByName(name));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    /** Go's text for a host that does not match. */
    static String mismatch(X509Certificate certificate, String host) {
        boolean isAddress = Addresses.isLiteral(Addresses.unbracketed(host));
        List<String> names = alternatives(certificate, isAddress ? IP_ADDRESS : DNS_NAME);
        if (!names.isEmpty()) {
            return "x509: certificate is valid for " + String.join(", ", names) + ", not " + host;
        }
        if (!isAddress && covers(commonName(certificate), host)) {
            return "x509: certificate relies on legacy Common Name field, use SANs instead";
        }
        return isAddress
                ? "x509: cannot validate certificate for " + host + " because it doesn't contain any IP SANs"
                : "x509: certificate is not valid for any names, but wanted to match " + host;
    }

    /** Read from the encoding, because the JDK shows no name at all if one is odd, such as a URI without a scheme. */
    static List<String> alternatives(X509Certificate certificate, int kind) {
        return read(certificate, kind).orElse(List.of()); // which matches no host
    }

    /** Go refuses such a certificate. Here it would pass for one without names, which nothing binds. */
    static boolean hasMalformedNames(X509Certificate certificate) {
        return read(certificate, IP_ADDRESS).isEmpty();
    }

    private static Optional<List<String>> read(X509Certificate certificate, int kind) {
        byte[] extension = certificate.getExtensionValue(ALTERNATIVE_NAMES);
        List<String> names = new ArrayList<>();
        try {
            for (byte[] name : extension == null ? List.<byte[]>of() : Der.inside(Der.content(extension))) {
                if (name[0] == (byte) (Der.PRIMITIVE_FIELD + kind)) {
                    byte[] value = Der.content(name);
                    names.add(
                            kind == IP_ADDRESS
                                    ? InetAddress.getByAddress(value).getHostAddress()
                                    : new String(value, StandardCharsets.US_ASCII));
                }
            }
        } catch (IllegalArgumentException | UnknownHostException e) {
            return Optional.empty();
        }
        return Optional.of(names);
    }

    /** Compares bytes, because one IPv6 address has several spellings. */
    private static boolean sameAddress(String certified, String wanted) {
        byte[] address = Addresses.bytes(wanted);
        return address.length > 0 && Arrays.equals(address, Addresses.bytes(certified));
    }

    /** The wildcard in {@code *.example.com} matches exactly one label. */
    private static boolean covers(String certified, String wanted) {
        String pattern = trimmed(certified);
        String host = trimmed(wanted);
        if (pattern.startsWith("*.")) {
            int dot = host.indexOf('.');
            return dot > 0 && host.substring(dot).equals(pattern.substring(1));
        }
        return !pattern.isEmpty() && pattern.equals(host);
    }

    /** Whether a certificate's name is valid for any host of this domain. */
    static boolean reaches(String certified, String domain) {
        String below = domain.startsWith(".") ? trimmed(domain) : "." + trimmed(domain);
        return covers(certified, domain) || trimmed(certified).endsWith(below);
    }

    private static String trimmed(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }

    /** The common name of the subject, the last if there are several, as in Go; empty if there is none. */
    static String commonName(X509Certificate certificate) {
        String found = "";
        try {
            for (Rdn part : new LdapName(
                            flattened(certificate.getSubjectX500Principal()).getName())
                    .getRdns()) {
                if (part.getType().equalsIgnoreCase("CN") && part.getValue() instanceof String name) {
                    found = name;
                }
            }
        } catch (InvalidNameException e) {
            return "";
        }
        return found;
    }

    /** One attribute per RDN, because {@link Rdn#getType} shows only the first of {@code C=DE+CN=alice}. */
    private static X500Principal flattened(X500Principal name) {
        return new X500Principal(Der.sequence(Der.inside(name.getEncoded()).stream()
                .flatMap(rdn -> Der.inside(rdn).stream())
                .map(attribute -> Der.tagged(Der.SET, attribute))
                .toArray(byte[][]::new)));
    }
}
