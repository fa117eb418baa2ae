package dev.akkad.server.config;

import dev.akkad.base.tls.TlsSettings;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * TLS of the two ports.
 *
 * @param client of the client and metrics listeners; null = none of them has TLS
 * @param peer between members; null = none
 * @param isPeerPortOpen whether the peer port has TLS flags and a plain listener, as while TLS is turned on
 * @param selfSignedYears how long a self-signed certificate is valid
 */
public record TransportSecurity(
        @Nullable Side client, @Nullable Side peer, boolean isPeerPortOpen, long selfSignedYears) {
    static final TransportSecurity NONE = new TransportSecurity(null, null, false, 1);

    /**
     * @param made the self-signed certificate to generate; null = the operator supplies the files
     * @param dialledHosts the hosts by which other members verify this one; empty = none does
     */
    public record Side(TlsSettings settings, @Nullable Made made, List<String> dialledHosts) {
        Side(TlsSettings settings, @Nullable Made made) {
            this(settings, made, List.of());
        }
    }

    /**
     * A self-signed certificate and key, generated if they are missing.
     *
     * @param directory where they are stored: {@code fixtures/client} or {@code fixtures/peer} of the data directory
     * @param hosts the hosts that the certificate names
     */
    public record Made(Path directory, List<String> hosts) {
        public Made {
            hosts = List.copyOf(hosts);
        }
    }
}
