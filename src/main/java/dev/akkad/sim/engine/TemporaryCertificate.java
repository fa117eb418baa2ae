package dev.akkad.sim.engine;

import dev.akkad.base.tls.SelfSigned;
import dev.akkad.base.tls.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The self-signed certificate of {@code withSsl}. It is in files, because the client port reads files. */
record TemporaryCertificate(Path directory, TlsFiles files, X509Certificate certificate) {
    static TemporaryCertificate make() throws IOException {
        Path directory = Files.createTempDirectory("akkad-tls-");
        Instant yesterday = Instant.now().minus(1, ChronoUnit.DAYS);
        TlsFiles files =
                SelfSigned.files(directory, List.of(StablePort.HOST, "localhost"), yesterday, 1, new SecureRandom());
        // In case the cluster is never closed. The JDK deletes in the opposite order.
        List.of(directory, files.certificate(), files.key())
                .forEach(each -> each.toFile().deleteOnExit());
        try (InputStream pem = Files.newInputStream(files.certificate())) {
            return new TemporaryCertificate(directory, files, (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(pem));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read the certificate that was just made", e);
        }
    }

    void delete() throws IOException {
        for (Path each : List.of(files.certificate(), files.key(), directory)) {
            Files.deleteIfExists(each);
        }
    }
}
