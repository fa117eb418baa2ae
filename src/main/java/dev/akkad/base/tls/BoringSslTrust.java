package dev.akkad.base.tls;

import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.internal.tcnative.CertificateVerifier;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Gives {@link PeerCheck} the chains that BoringSSL receives, in the form in which the JDK would. */
final class BoringSslTrust extends X509ExtendedTrustManager {
    private final PeerCheck check;

    BoringSslTrust(PeerCheck check) {
        this.check = check;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            check.checkClientTrusted(parsed(chain), authType, engine);
        } catch (GeneralSecurityException e) {
            throw refusal(e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            check.checkServerTrusted(parsed(chain), authType, engine);
        } catch (GeneralSecurityException e) {
            throw refusal(e);
        }
    }

    /** Netty's wrappers parse late, and hide a {@link SubjectlessCertificate}. */
    private static X509Certificate[] parsed(X509Certificate[] chain) throws GeneralSecurityException {
        if (chain.length > HandshakeLimits.CHAIN_LENGTH_MAX) {
            throw new CertificateException("a chain of " + chain.length + " certificates");
        }
        X509Certificate[] parsed = new X509Certificate[chain.length];
        for (int i = 0; i < chain.length; i++) {
            parsed[i] = CertificateReader.read(chain[i].getEncoded());
        }
        return parsed;
    }

    /** This code has no alert of its own, so BoringSSL sends the JDK's, certificate_unknown. */
    private static CertificateException refusal(GeneralSecurityException cause) {
        return new OpenSslCertificateException(
                cause.getMessage(), cause, CertificateVerifier.X509_V_ERR_INVALID_EXTENSION);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw new CertificateException("only engines are used");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw new CertificateException("only engines are used");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("only engines are used");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("only engines are used");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return check.asksForCertificate() ? check.getAcceptedIssuers() : new X509Certificate[0];
    }
}
