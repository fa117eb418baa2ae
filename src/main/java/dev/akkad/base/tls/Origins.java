package dev.akkad.base.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Compares the address that a peer connects from with its certificate, by etcd's rules. */
public final class Origins {
    private Origins() {}

    /** What is wrong, if the peer's certificate names hosts and none of them is at that address. Looks names up. */
    public static Optional<String> flaw(SSLSession session, InetAddress origin) {
        try {
            return flaw((X509Certificate) session.getPeerCertificates()[0], origin);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty(); // none was asked for
        }
    }

    /** Whether the peer has shown a certificate that is valid for this host. */
    public static boolean names(SSLSession session, String host) {
        try {
            return HostNames.matches((X509Certificate) session.getPeerCertificates()[0], host);
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    static Optional<String> flaw(X509Certificate certificate, InetAddress origin) {
        List<String> addresses = HostNames.alternatives(certificate, HostNames.IP_ADDRESS);
        List<String> names = HostNames.alternatives(certificate, HostNames.DNS_NAME);
        String address = origin.getHostAddress().replaceFirst("%.*", "");
        if (addresses.isEmpty() && names.isEmpty() || HostNames.matches(certificate, address)) {
            return Optional.empty();
        }
        if (names.isEmpty()) {
            return Optional.of(HostNames.mismatch(certificate, address));
        }
        // A wildcard cannot be looked up, so the address is.
        boolean isNamed = names.stream().anyMatch(name -> !name.startsWith("*.") && isAt(name, origin))
                || names.stream().anyMatch(name -> name.startsWith("*."))
                        && HostNames.matches(certificate, origin.getCanonicalHostName());
        String quoted = names.stream().collect(Collectors.joining("\" \"", "[\"", "\"]"));
        return isNamed
                ? Optional.empty()
                : Optional.of("tls: \"" + address + "\" does not match any of DNSNames " + quoted);
    }

    private static boolean isAt(String name, InetAddress origin) {
        try {
            return List.of(InetAddress.getAllByName(name)).contains(origin);
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
