package dev.akkad.base.tls;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CRL;
import java.security.cert.CRLException;
import java.security.cert.CertPath;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateFactorySpi;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/**
 * The JDK's certificate parser, extended to accept a {@link SubjectlessCertificate}. It is a security provider, because
 * the JDK's TLS parses the peer's certificates with the first provider that it finds.
 */
public final class CertificateReader extends CertificateFactorySpi {
    private static final String TYPE = "X.509";

    private static volatile boolean isGuest;

    private final CertificateFactory jdk;

    public CertificateReader() throws GeneralSecurityException {
        jdk = CertificateFactory.getInstance(TYPE, "SUN");
    }

    /** For an embedded engine: the process is somebody else's, so peers' certificates are parsed by the JDK alone. */
    public static void neverInstall() {
        isGuest = true;
    }

    /** Installs it for the whole process; idempotent. */
    static void install() {
        if (isGuest) {
            return;
        }
        Provider provider = new Provider("akkad", "1", "certificates without a subject") {};
        provider.put("CertificateFactory." + TYPE, CertificateReader.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    static X509Certificate read(byte[] der) throws GeneralSecurityException {
        try {
            return (X509Certificate) new CertificateReader().engineGenerateCertificate(new ByteArrayInputStream(der));
        } catch (RuntimeException e) {
            throw new CertificateException(e);
        }
    }

    @Override
    public Certificate engineGenerateCertificate(InputStream in) throws CertificateException {
        if (!(in instanceof ByteArrayInputStream bytes)) {
            return jdk.generateCertificate(in);
        }
        bytes.mark(0);
        try {
            return jdk.generateCertificate(bytes);
        } catch (CertificateException refusal) {
            bytes.reset();
            return SubjectlessCertificate.read(bytes.readAllBytes(), jdk).orElseThrow(() -> refusal);
        }
    }

    @Override
    public Collection<? extends Certificate> engineGenerateCertificates(InputStream in) throws CertificateException {
        return jdk.generateCertificates(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in) throws CertificateException {
        return jdk.generateCertPath(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in, String encoding) throws CertificateException {
        return jdk.generateCertPath(in, encoding);
    }

    @Override
    public CertPath engineGenerateCertPath(List<? extends Certificate> path) throws CertificateException {
        return jdk.generateCertPath(path);
    }

    @Override
    public Iterator<String> engineGetCertPathEncodings() {
        return jdk.getCertPathEncodings();
    }

    @Override
    public CRL engineGenerateCRL(InputStream in) throws CRLException {
        return jdk.generateCRL(in);
    }

    @Override
    public Collection<? extends CRL> engineGenerateCRLs(InputStream in) throws CRLException {
        return jdk.generateCRLs(in);
    }
}
