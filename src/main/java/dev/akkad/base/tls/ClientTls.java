package dev.akkad.base.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS for the command-line client. Like etcd's client, each handshake uses the files as they are then. Thread-safe. */
public final class ClientTls {
    private static final int HANDSHAKE_MILLIS_MAX = 5_000;

    private final @Nullable Path authority;
    private final @Nullable Path certificate;
    private final @Nullable Path key;
    private final boolean trustsAnyServer;
    private FileMarks marks;
    private @Nullable OwnKey own;
    private TrustManager trust;
    private SSLContext context;
    private @Nullable SSLSocketFactory sockets;
    private String flaw = "";

    /**
     * @param authority the CA of the servers' certificates; null = the JDK's trust store
     * @param certificate the client certificate, used together with {@code key}; null = none
     * @param trustsAnyServer whether to skip verification of the server's certificate
     * @throws TlsException when a file cannot be used
     */
    public ClientTls(@Nullable Path authority, @Nullable Path certificate, @Nullable Path key, boolean trustsAnyServer)
            throws TlsException {
        this.authority = authority;
        this.certificate = certificate;
        this.key = key;
        this.trustsAnyServer = trustsAnyServer;
        this.marks = marks();
        this.own = readOwnKey();
        this.trust = readTrust();
        this.context = Material.context(own, trust);
    }

    /** For files that never change. */
    public static SSLContext context(
            @Nullable Path authority, @Nullable Path certificate, @Nullable Path key, boolean trustsAnyServer)
            throws TlsException {
        return new ClientTls(authority, certificate, key, trustsAnyServer).current();
    }

    /** Files that cannot be used, as in the middle of a renewal, leave their previous content in force. */
    public synchronized SSLContext current() {
        FileMarks found = marks();
        if (!found.equals(marks) || !flaw.isEmpty()) {
            marks = found;
            flaw = "";
            if (isFile(certificate) && isFile(key)) {
                renew(() -> own = readOwnKey());
            }
            if (isFile(authority)) {
                renew(() -> trust = readTrust());
            }
            renew(() -> context = Material.context(own, trust));
            sockets = null;
        }
        return context;
    }

    /** The same object until the files change, because the JDK reuses only connections of one factory. */
    public synchronized SSLSocketFactory sockets() {
        SSLContext current = current();
        if (sockets == null) {
            sockets = current.getSocketFactory();
        }
        return sockets;
    }

    /** Why the files on disk are not in use. */
    public synchronized Optional<String> flaw() {
        return Optional.of(flaw).filter(text -> !text.isEmpty());
    }

    /**
     * Connects to a server, and returns why a client that reaches it at another host would refuse its certificate. A
     * name in the certificate that resolves to that host will do.
     */
    public Optional<String> mismatch(String serverHost, int serverPort, String otherHost) throws IOException {
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(serverHost, serverPort), HANDSHAKE_MILLIS_MAX);
            plain.setSoTimeout(HANDSHAKE_MILLIS_MAX);
            SSLSocket secure = (SSLSocket) sockets().createSocket(plain, serverHost, serverPort, false);
            secure.startHandshake();
            X509Certificate served = (X509Certificate) secure.getSession().getPeerCertificates()[0];
            return HostNames.matches(served, otherHost) || HostNames.resolvesTo(served, otherHost)
                    ? Optional.empty()
                    : Optional.of(HostNames.mismatch(served, otherHost));
        }
    }

    private interface Renewal {
        void run() throws TlsException;
    }

    private void renew(Renewal renewal) {
        try {
            renewal.run();
        } catch (TlsException e) {
            flaw = e.text();
        }
    }

    private FileMarks marks() {
        return FileMarks.of(
                Stream.of(authority, certificate, key).filter(Objects::nonNull).toList());
    }

    /** A pipe, as from {@code --key <(…)}, can be read only once. */
    private static boolean isFile(@Nullable Path path) {
        return path != null && Files.isRegularFile(path);
    }

    private @Nullable OwnKey readOwnKey() throws TlsException {
        return certificate == null || key == null ? null : Material.ownKey(certificate, key);
    }

    private TrustManager readTrust() throws TlsException {
        List<X509Certificate> authorities = authority == null ? List.of() : Material.certificates(authority);
        Path none = Path.of("");
        TlsFiles files = new TlsFiles(none, none, null, null, authority, null);
        TlsSettings settings =
                new TlsSettings(files, false, false, TlsSettings.Allowed.ANY, Protocols.DEFAULT, trustsAnyServer);
        return PeerCheck.of(settings, authorities, Set.of());
    }
}
