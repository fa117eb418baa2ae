package dev.akkad.base.tls;

import java.util.List;

/**
 * The TLS settings of one endpoint, the client port or the peer port.
 *
 * @param asksForCertificate whether inbound connections must present a certificate signed by the authority
 * @param namesUsers whether a client certificate's common name identifies a user
 * @param trustsAnyServer whether outbound connections skip verification, as {@code --auto-tls} certificates require
 */
public record TlsSettings(
        TlsFiles files,
        boolean asksForCertificate,
        boolean namesUsers,
        Allowed allowed,
        Protocols protocols,
        boolean trustsAnyServer) {

    /**
     * Restricts which valid certificates are accepted; an empty list allows all.
     *
     * @param commonNames the certificate's common name must be one of these
     * @param hostNames the certificate must be valid for one of these
     */
    public record Allowed(List<String> commonNames, List<String> hostNames) {
        public static final Allowed ANY = new Allowed(List.of(), List.of());

        public Allowed {
            commonNames = List.copyOf(commonNames);
            hostNames = List.copyOf(hostNames);
        }
    }

    public TlsSettings withFiles(TlsFiles changed) {
        return new TlsSettings(changed, asksForCertificate, namesUsers, allowed, protocols, trustsAnyServer);
    }
}
