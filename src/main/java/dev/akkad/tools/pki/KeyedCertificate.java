package dev.akkad.tools.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.tls.KeyFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** A certificate and its private key. */
public record KeyedCertificate(X509CertificateHolder certificate, PrivateKey key) {
    /** @param source names where the two PEM texts are from */
    public static KeyedCertificate parse(String certificatePem, String keyPem, String source) throws IOException {
        X509CertificateHolder certificate = certificateIn(certificatePem, source);
        try {
            String algorithm = new JcaX509CertificateConverter()
                    .getCertificate(certificate)
                    .getPublicKey()
                    .getAlgorithm();
            return new KeyedCertificate(certificate, KeyFiles.privateKey(keyPem.getBytes(UTF_8), algorithm));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use " + source + ": " + e.getMessage(), e);
        }
    }

    public String certificatePem() throws IOException {
        return pem(certificate);
    }

    /** In PKCS #8, the only form that jetcd reads. The JDK would omit the public point, which Rust's ring requires. */
    public String keyPem() throws IOException {
        if (!(key instanceof java.security.interfaces.ECPrivateKey curved)) {
            return pem("PRIVATE KEY", key.getEncoded());
        }
        SubjectPublicKeyInfo certified = certificate.getSubjectPublicKeyInfo();
        ECPrivateKey withPoint = new ECPrivateKey(
                curved.getParams().getOrder().bitLength(), curved.getS(), certified.getPublicKeyData(), null);
        return pem("PRIVATE KEY", new PrivateKeyInfo(certified.getAlgorithm(), withPoint).getEncoded());
    }

    public static String pem(X509CertificateHolder certificate) throws IOException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    private static String pem(String label, byte[] content) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter out = new PemWriter(text)) {
            out.writeObject(new PemObject(label, content));
        }
        return text.toString();
    }

    /** The first, if there are several. */
    public static X509CertificateHolder certificateIn(String pem, String source) throws IOException {
        try (PEMParser in = new PEMParser(new StringReader(pem))) {
            if (in.readObject() instanceof X509CertificateHolder certificate) {
                return certificate;
            }
        } catch (IOException | DecoderException e) {
            throw new IOException(source + " holds a malformed certificate: " + e.getMessage(), e);
        }
        throw new IOException(source + " holds no certificate");
    }
}
