package dev.akkad.base.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.math.BigInteger;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS of one endpoint, the client port or the peer port. Each connection uses the current content of the files, so
 * certificate, key, authority and revocation list can change at run time. A revocation also ends open
 * connections. Thread-safe.
 *
 * <p>Files are reloaded when their time, size or inode changes. If the key, the authorities or the list is
 * unusable, that is logged once and its last good version stays in use: a new certificate often arrives before its key.
 */
public final class TlsContext {
    /** A session keeps it under this key, because parsing a subject costs a tenth of a new connection. */
    private static final String COMMON_NAME = "akkad.commonName";

    private static final Logger LOG = LoggerFactory.getLogger(TlsContext.class);

    private final TlsSettings settings;
    private final boolean isForPeers;
    private final Object reading = new Object();
    private final Map<List<String>, BoringSsl> byProtocols = new ConcurrentHashMap<>();
    private final OpenConnections connections = new OpenConnections(this::isRevoked);
    private volatile Loaded loaded;
    private volatile Executor background = Runnable::run;
    private volatile String lastFailure = "";
    private String lastExpiryWarning = "";
    private volatile Instant lastCheck = Instant.EPOCH;

    private record Loaded(FileMarks marks, Material material) {}

    private TlsContext(TlsSettings settings, boolean isForPeers) throws TlsException {
        this.settings = settings;
        this.isForPeers = isForPeers;
        this.loaded = new Loaded(FileMarks.of(settings.files().all()), new Material(settings, isForPeers, null));
    }

    /**
     * For the client port.
     *
     * @throws TlsException when a file cannot be used
     */
    public static TlsContext open(TlsSettings settings) throws TlsException {
        return new TlsContext(settings, /* isForPeers= */ false);
    }

    /** For the peer port, where a certificate that other members would refuse counts as unusable. */
    public static TlsContext openForPeers(TlsSettings settings) throws TlsException {
        return new TlsContext(settings, /* isForPeers= */ true);
    }

    /** Sets the options that the JDK has only per process. Must run before the first handshake. */
    public static void configureProcess() {
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        // The JDK rejects a server name with an underscore, and with a single certificate we need no SNI.
        System.setProperty("jdk.tls.server.disableExtensions", "server_name");
    }

    public TlsSettings settings() {
        return settings;
    }

    /** Loads and prepares BoringSSL there, so that neither the start nor the first connection waits for it. */
    public void prepareOn(Executor executor) {
        if (BoringSslLibrary.isShipped()) { // akkad-embed lacks it, and needs no thread
            background = executor;
            executor.execute(() -> {
                var unused = BoringSslLibrary.obstacle();
            });
        }
    }

    /**
     * Ask this first for each connection; the engines below are the JDK's. The first call prepares it.
     *
     * @param protocols the names for ALPN, in order of preference
     */
    public BoringSsl boringSsl(List<String> protocols) {
        return byProtocols.computeIfAbsent(protocols, any -> {
            BoringSsl boringSsl = new BoringSsl(this, protocols, isForPeers);
            background.execute(boringSsl::contexts);
            return boringSsl;
        });
    }

    /** For one inbound connection. */
    public SSLContext serverContext() {
        return current().context(false);
    }

    /** For one inbound connection; requires a client certificate if the settings say so. */
    public SSLEngine serverEngine() {
        SSLEngine engine = serverContext().createSSLEngine();
        engine.setUseClientMode(false);
        configure(engine);
        engine.setNeedClientAuth(settings.asksForCertificate());
        return engine;
    }

    /** For one outbound connection; the server's certificate must match {@code host}. */
    public SSLEngine clientEngine(String host, int port) {
        SSLEngine engine = current().context(true).createSSLEngine(Addresses.unbracketed(host), port);
        engine.setUseClientMode(true);
        configure(engine);
        return engine;
    }

    /** Closes the channel if the other side's certificate is revoked later. */
    public void closeOnRevocation(Channel channel, SslHandler handler) {
        if (!settings.files().revocationLists().isEmpty()) {
            connections.add(channel, handler);
        }
    }

    /** Whether a list, as last read, names a certificate of the other side. */
    public boolean isRevoked(SSLSession session) {
        Set<BigInteger> revoked = material().revoked();
        try {
            return !revoked.isEmpty()
                    && Stream.of(session.getPeerCertificates())
                            .anyMatch(each -> each instanceof X509Certificate certificate
                                    && revoked.contains(certificate.getSerialNumber()));
        } catch (SSLPeerUnverifiedException noCertificate) {
            return false;
        }
    }

    private void configure(SSLEngine engine) {
        engine.setEnabledProtocols(settings.protocols().versions().toArray(String[]::new));
        engine.setEnabledCipherSuites(settings.protocols().suites().toArray(String[]::new));
    }

    private Material current() {
        reload();
        return material();
    }

    /** As last read. */
    Material material() {
        return loaded.material();
    }

    /** Reads the files again if they have changed. */
    void reload() {
        Loaded known = loaded;
        FileMarks marks = FileMarks.of(settings.files().all());
        if (marks.equals(known.marks())) {
            return;
        }
        synchronized (reading) {
            if (marks.equals(loaded.marks())) {
                return;
            }
            loadAndLog(marks);
        }
    }

    /** Reads the files again even if they look unchanged, and logs the outcome each time. */
    public void forceReload() {
        synchronized (reading) {
            load(FileMarks.of(settings.files().all()));
            if (hasFailed()) {
                LOG.error("cannot reload the certificates, keeping the previous ones: {}", lastFailure);
            }
        }
    }

    /**
     * Requires that a member which dials one of these hosts would accept the certificate. A reload does not repeat
     * that, because a peer URL can change while its member runs.
     */
    public void requireNameAmong(List<String> hosts) throws TlsException {
        X509Certificate own = material().key(false).chain().get(0);
        if (!settings.trustsAnyServer() && hosts.stream().noneMatch(host -> HostNames.matches(own, host))) {
            throw Material.refusedByPeers(settings.files().certificate(), HostNames.mismatch(own, hosts.get(0)));
        }
    }

    /** Whether the certificate for outbound connections, as last read, is valid for this host. */
    public boolean dialsAs(String host) {
        return material().dialsAs(host);
    }

    /** Of the certificate that must be renewed first, as last read. */
    public Optional<Validity> validity(Instant now) {
        return material().expiry(now).map(Expiry::validity);
    }

    /** Reads changed files, and warns once a day of a certificate that is due for renewal. */
    public void checkExpiry(Instant now) {
        lastCheck = now;
        byProtocols.values().forEach(boringSsl -> boringSsl.forgetFailures(now));

        if (hasFailed()) { // mending a file's permissions does not change its marks
            synchronized (reading) {
                loadAndLog(FileMarks.of(settings.files().all()));
            }
        }
        String warning = current()
                .expiry(now)
                .filter(expiry -> expiry.isDue(now))
                .map(expiry -> expiry.warning(now))
                .orElse("");
        synchronized (reading) {
            if (!warning.isEmpty() && !warning.equals(lastExpiryWarning)) {
                LOG.warn(warning);
            }
            lastExpiryWarning = warning;
        }
    }

    /** The time of the last {@link #checkExpiry}, which a member calls several times a minute. */
    Instant lastCheck() {
        return lastCheck;
    }

    /** Whether some file could not be reloaded, so that its previous content is in use. */
    public boolean hasFailed() {
        return !lastFailure.isEmpty();
    }

    private void load(FileMarks marks) {
        Material next;
        String failure;
        try {
            next = new Material(settings, isForPeers, material());
            failure = next.failure();
        } catch (TlsException e) {
            next = material();
            failure = e.text();
        }
        if (failure.isEmpty() || !failure.equals(lastFailure) || !marks.equals(loaded.marks())) {
            boolean revokesMore = !material().revoked().containsAll(next.revoked());
            loaded = new Loaded(marks, next);
            if (revokesMore) {
                connections.checkAll();
            }
        }
        lastFailure = failure;
        if (failure.isEmpty()) {
            LOG.info("reloaded certificates: {}", settings.files().certificate());
        }
    }

    private void loadAndLog(FileMarks marks) {
        String before = lastFailure;
        load(marks);
        if (hasFailed() && !lastFailure.equals(before)) {
            LOG.warn("cannot load the changed certificates, keeping the previous ones: {}", lastFailure);
        }
    }

    /** Whether the certificate that this side presented is valid for {@code host}. */
    public static boolean isOwnName(SSLSession session, String host) {
        Certificate[] chain = session.getLocalCertificates();
        return chain != null && chain[0] instanceof X509Certificate own && HostNames.matches(own, host);
    }

    /** The common name of the peer's verified certificate; empty if it presented none. */
    public static String commonName(SSLSession session) {
        if (session.getValue(COMMON_NAME) instanceof String known) {
            return known;
        }
        try {
            Certificate[] chain = session.getPeerCertificates();
            String name =
                    chain.length > 0 && chain[0] instanceof X509Certificate first ? HostNames.commonName(first) : "";
            session.putValue(COMMON_NAME, name);
            return name;
        } catch (SSLPeerUnverifiedException e) {
            return "";
        }
    }
}
