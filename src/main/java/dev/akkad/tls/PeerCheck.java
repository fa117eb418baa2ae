package dev.akkad.tls;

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
import org.slf4j.LoggerFactory;

/**
 * Judges the certificate of the other side by Go's rules, not the JDK's. It leads to an authority, its extended key
 * usage allows this use, it is not revoked, and it names the host that was dialled and somebody who is allowed.
 *
 * <p>A certificate counts as revoked by its serial number, whoever issued it, and so does each of the chain it comes
 * with: as in etcd.
 */
final class PeerCheck extends X509ExtendedTrustManager {
    /** What becomes of certificates that the JDK takes and Go does not. */
    enum Legacy {
        REFUSED,
        /** Between members: an upgraded cluster must not lose its majority. */
        LOGGED
    }

    private static final String SERVER_USE = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_USE = "1.3.6.1.5.5.7.3.2";

    private final Authorities authorities;
    private final Set<BigInteger> revoked;
    private final TlsSettings settings;
    private final Legacy legacy;

    private PeerCheck(TlsSettings settings, Legacy legacy, Authorities authorities, Set<BigInteger> revoked) {
        this.settings = settings;
        this.legacy = legacy;
        this.authorities = authorities;
        this.revoked = revoked;
    }

    /** @param authorities none = what the JDK trusts */
    static PeerCheck of(TlsSettings settings, Legacy legacy, List<X509Certificate> authorities, Set<BigInteger> revoked)
            throws TlsException {
        CertificateReader.install();
        try {
            return new PeerCheck(settings, legacy, new Authorities(authorities), revoked);
        } catch (GeneralSecurityException e) {
            throw new TlsException("cannot use the trusted certificates: " + e, e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        requireGood(chain, CLIENT_USE);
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
        requireGood(chain, SERVER_USE);

        if (HostNames.matchesByCommonName(chain[0], host)) {
            tolerate(chain[0], "x509: certificate relies on legacy Common Name field, use SANs instead");
        } else if (!HostNames.matches(chain[0], host)) {
            String flaw = "x509: certificate is valid for " + HostNames.all(chain[0]) + ", not " + host;
            if (!HostNames.matchesInPart(chain[0], host)) {
                throw new CertificateException(flaw);
            }
            tolerate(chain[0], flaw);
        }
    }

    private void requireGood(X509Certificate[] chain, String use) throws CertificateException {
        List<TrustPath> paths = authorities.paths(chain);
        if (!paths.get(0).signed().isEmpty() && !TrustPath.allows(chain[0], use)) {
            throw new CertificateException(TrustPath.WRONG_USE);
        }
        List<String> flaws = new ArrayList<>();
        for (TrustPath path : paths) {
            path.flaw(use).ifPresent(flaws::add);
        }
        if (flaws.size() == paths.size()) {
            tolerate(chain[0], flaws.get(0));
        }
        requireNotRevoked(chain);
        requireAllowed(chain[0]);
    }

    private void tolerate(X509Certificate certificate, String flaw) throws CertificateException {
        if (legacy == Legacy.REFUSED) {
            throw new CertificateException(flaw);
        }
        // No field: akkadctl runs without a logging framework.
        LoggerFactory.getLogger(PeerCheck.class)
                .warn(
                        "replace the certificate {}, which etcd refuses: {}",
                        certificate.getSubjectX500Principal(),
                        flaw);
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
