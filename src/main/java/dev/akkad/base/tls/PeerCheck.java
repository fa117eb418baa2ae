package dev.akkad.base.tls;

import java.math.BigInteger;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the peer's certificate by Go's rules instead of the JDK's. It must chain to a trusted authority, allow this
 * extended key usage, not be revoked, match the dialled host, and carry an allowed name.
 *
 * <p>As in etcd, revocation goes by serial number alone, whatever the issuer, and covers every certificate in the
 * chain.
 */
final class PeerCheck extends X509ExtendedTrustManager {
    static final String SERVER_USE = "1.3.6.1.5.5.7.3.1";
    static final String CLIENT_USE = "1.3.6.1.5.5.7.3.2";

    private final Authorities authorities;
    private final Set<BigInteger> revoked;
    private final TlsSettings settings;

    private PeerCheck(TlsSettings settings, Authorities authorities, Set<BigInteger> revoked) {
        this.settings = settings;
        this.authorities = authorities;
        this.revoked = revoked;
    }

    /** @param authorities empty = the JDK's trust store */
    static PeerCheck of(TlsSettings settings, List<X509Certificate> authorities, Set<BigInteger> revoked)
            throws TlsException {
        CertificateReader.install();
        try {
            return new PeerCheck(settings, new Authorities(authorities), revoked);
        } catch (GeneralSecurityException e) {
            throw new TlsException("cannot use the trusted certificates: " + e, e);
        }
    }

    boolean asksForCertificate() {
        return settings.asksForCertificate();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        requireValid(chain, CLIENT_USE);
        requireAllowed(chain[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        requireServer(chain, engine.getPeerHost());
    }

    private void requireServer(X509Certificate[] chain, String host) throws CertificateException {
        if (settings.trustsAnyServer()) {
            return;
        }
        requireValid(chain, SERVER_USE);
        requireAllowed(chain[0]);
        if (!HostNames.matches(chain[0], host)) {
            throw new CertificateException(HostNames.mismatch(chain[0], host));
        }
    }

    /** Checks all but the names. */
    void requireValid(X509Certificate[] chain, String use) throws CertificateException {
        List<TrustPath> paths = authorities.paths(chain);
        if (!paths.get(0).signed().isEmpty() && !TrustPath.allows(chain[0], use)) {
            throw new CertificateException(TrustPath.WRONG_USE);
        }
        List<String> flaws = new ArrayList<>();
        for (TrustPath path : paths) {
            path.flaw(use).ifPresent(flaws::add);
        }
        if (flaws.size() == paths.size()) {
            throw new CertificateException(flaws.get(0));
        }
        requireNotRevoked(chain);
        if (use.equals(CLIENT_USE) && spareBytes(chain, paths) > HandshakeLimits.SPARE_BYTES_MAX) {
            throw new CertificateException("tls: the chain has too many certificates that it does not need");
        }
    }

    /** The names and extensions of the certificates for which no trusted authority vouches. */
    private long spareBytes(X509Certificate[] chain, List<TrustPath> paths) throws CertificateException {
        long bytes = 0;
        for (X509Certificate issuer : List.of(chain).subList(1, chain.length)) {
            if (!authorities.trusts(issuer)
                    && paths.stream().noneMatch(path -> path.signed().contains(issuer))) {
                bytes += issuer.getTBSCertificate().length
                        - issuer.getPublicKey().getEncoded().length;
            }
        }
        return bytes;
    }

    private void requireNotRevoked(X509Certificate[] chain) throws CertificateException {
        for (X509Certificate certificate : chain) {
            if (revoked.contains(certificate.getSerialNumber())) {
                throw new CertificateException("transport: certificate serial "
                        + certificate.getSerialNumber().toString(16) + " revoked");
            }
        }
    }

    private void requireAllowed(X509Certificate certificate) throws CertificateException {
        List<String> names = settings.allowed().commonNames();
        List<String> hosts = settings.allowed().hostNames();
        boolean isAllowed = (names.isEmpty() || names.contains(HostNames.commonName(certificate)))
                && (hosts.isEmpty() || hosts.stream().anyMatch(host -> HostNames.matches(certificate, host)));
        if (!isAllowed) {
            throw new CertificateException("client certificate authentication failed: "
                    + certificate.getSubjectX500Principal().getName() + " is not allowed");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        throw new CertificateException("sockets are not used");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        if (!(socket instanceof SSLSocket secure)) {
            throw new CertificateException("no socket");
        }
        requireServer(chain, secure.getHandshakeSession().getPeerHost());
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
        return authorities.all();
    }
}
