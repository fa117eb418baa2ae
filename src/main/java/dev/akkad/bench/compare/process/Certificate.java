package dev.akkad.bench.compare.process;

import dev.akkad.bench.BenchException;
import dev.akkad.tls.ClientTls;
import dev.akkad.tls.SelfSigned;
import dev.akkad.tls.TlsException;
import dev.akkad.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The mutual TLS of a cluster.
 *
 * @param flags a member's, for the client port and the peer port
 */
public record Certificate(List<String> flags, SSLContext client) {
    /** One self-signed certificate that the members and clients all present and all trust. */
    static Certificate make(Path directory, String host) throws IOException {
        TlsFiles files = SelfSigned.files(directory, List.of(host), Instant.now(), 1, new SecureRandom());
        return of(files, files.certificate());
    }

    /** @param trusted the certificates that the members accept, among them their own */
    static Certificate of(TlsFiles files, Path trusted) throws BenchException {
        try {
            return new Certificate(
                    flags(files, trusted),
                    ClientTls.context(files.certificate(), files.certificate(), files.key(), false));
        } catch (TlsException e) {
            throw new BenchException("cannot use the certificate: " + e.getMessage(), e);
        }
    }

    private static List<String> flags(TlsFiles files, Path trusted) {
        return Stream.of("--", "--peer-")
                .flatMap(port -> Stream.of(
                        port + "cert-file=" + files.certificate(),
                        port + "key-file=" + files.key(),
                        port + "trusted-ca-file=" + trusted,
                        port + "client-cert-auth=true"))
                .toList();
    }
}
