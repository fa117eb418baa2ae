package dev.akkad.base.tls;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files of one endpoint.
 *
 * @param certificate the chain for inbound connections, leaf first; empty = none, for an endpoint that only dials
 * @param key its private key
 * @param clientCertificate the chain for outbound connections; null = use {@code certificate}
 * @param clientKey its private key
 * @param authority the trusted CA certificates; null = the JDK's trust store
 * @param revoked the certificate revocation list, PEM or DER; null = none
 * @param alsoRevoked a second list, which both ports share
 */
public record TlsFiles(
        Path certificate,
        Path key,
        @Nullable Path clientCertificate,
        @Nullable Path clientKey,
        @Nullable Path authority,
        @Nullable Path revoked,
        @Nullable Path alsoRevoked) {

    public TlsFiles(
            Path certificate,
            Path key,
            @Nullable Path clientCertificate,
            @Nullable Path clientKey,
            @Nullable Path authority,
            @Nullable Path revoked) {
        this(certificate, key, clientCertificate, clientKey, authority, revoked, null);
    }

    List<Path> revocationLists() {
        return Stream.of(revoked, alsoRevoked)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
    }

    boolean hasCertificate() {
        return !certificate.toString().isEmpty();
    }

    List<Path> all() {
        return Stream.of(certificate, key, clientCertificate, clientKey, authority, revoked, alsoRevoked)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .filter(file -> !file.toString().isEmpty())
                .toList();
    }
}
