package dev.akkad.tls;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS for the command-line client, which reads its files only once. */
public final class ClientTls {
    private ClientTls() {}

    /**
     * @param authority the CA of the servers' certificates; null = the JDK's trust store
     * @param certificate the client certificate, used together with {@code key}; null = none
     * @param trustsAnyServer whether to skip verification of the server's certificate
     * @throws TlsException when a file cannot be used
     */
    public static SSLContext context(
            @Nullable Path authority, @Nullable Path certificate, @Nullable Path key, boolean trustsAnyServer)
            throws TlsException {
        OwnKey own = certificate == null || key == null ? null : Material.ownKey(certificate, key);
        List<X509Certificate> authorities = authority == null ? List.of() : Material.certificates(authority);
        TrustManager trust =
                PeerCheck.of(settings(authority, trustsAnyServer), PeerCheck.Legacy.REFUSED, authorities, Set.of());
        return Material.context(own, trust);
    }

    private static TlsSettings settings(@Nullable Path authority, boolean trustsAnyServer) {
        Path none = Path.of("");
        TlsFiles files = new TlsFiles(none, none, null, null, authority, null);
        return new TlsSettings(files, false, false, TlsSettings.Allowed.ANY, Protocols.DEFAULT, trustsAnyServer);
    }
}
