package dev.akkad.pki;

import dev.akkad.base.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** A certificate and its private key. */
public record KeyedCertificate(X509CertificateHolder certificate, PrivateKey key) {
    public String certificatePem() throws IOException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    /** In PKCS #8, the only form that jetcd reads. */
    public String keyPem() throws IOException {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    static String pem(String label, byte[] content) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter out = new PemWriter(text)) {
            out.writeObject(new PemObject(label, content));
        }
        return text.toString();
    }

    static X509CertificateHolder certificateIn(Path file) throws IOException {
        return certificateIn(TextFiles.decode(Files.readAllBytes(file)), file.toString());
    }

    static X509CertificateHolder certificateIn(String pem, String source) throws IOException {
        try (PEMParser in = new PEMParser(new StringReader(pem))) {
            if (in.readObject() instanceof X509CertificateHolder certificate) {
                return certificate;
            }
        }
        throw new IOException(source + " holds no certificate");
    }
}
