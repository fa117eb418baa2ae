package dev.akkad.base.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** The keys and trust of one endpoint, as read from its files at one moment. */
final class Material {
    private final @Nullable OwnKey serverKey;
    private final @Nullable OwnKey clientKey;
    private final List<X509Certificate> authorities;
    private final Map<Path, Set<BigInteger>> revokedByList = new HashMap<>();
    private final Set<BigInteger> revoked = new HashSet<>();
    private final PeerCheck trust;
    private final List<Expiry> expiries = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private interface Part<T> {
        T read() throws TlsException;
    }

    /**
     * @param before supplies each part whose files are unusable now, so that a bad key does not keep a new revocation
     *     list out; null = throw instead
     */
    Material(TlsSettings settings, boolean isForPeers, @Nullable Material before) throws TlsException {
        TlsFiles files = settings.files();
        Path authority = files.authority();
        authorities =
                authority == null ? List.of() : part(() -> authorities(authority), before, old -> old.authorities);
        for (Path list : files.revocationLists()) {
            Set<BigInteger> serials = part(
                    () -> RevocationLists.serials(list, bytes(list)),
                    before,
                    old -> old.revokedByList.getOrDefault(list, Set.of()));
            revokedByList.put(list, serials);
            revoked.addAll(serials);
        }
        trust = PeerCheck.of(settings, authorities, revoked);

        Path client = files.clientCertificate();
        Path ownClientKey = files.clientKey();
        // Members that check each other have the same authorities, so this one can tell what they would say.
        boolean isJudged = isForPeers && settings.asksForCertificate();
        List<String> clientUses = isJudged ? List.of(PeerCheck.CLIENT_USE) : List.of();
        List<String> serverUses = new ArrayList<>(client == null ? clientUses : List.of());
        if (isJudged && !settings.trustsAnyServer()) {
            serverUses.add(PeerCheck.SERVER_USE);
        }
        serverKey = files.hasCertificate()
                ? part(() -> keyFor(serverUses, files.certificate(), files.key()), before, old -> old.key(false))
                : null;
        clientKey = client == null || ownClientKey == null
                ? serverKey
                : part(() -> keyFor(clientUses, client, ownClientKey), before, old -> old.key(true));
        if (serverKey != null) {
            expiries.addAll(Expiry.of(files.certificate(), serverKey.chain(), authority, authorities));
        }
        if (client != null && clientKey != null) {
            expiries.addAll(Expiry.of(client, clientKey.chain(), authority, authorities));
        }
    }

    /** @param uses the extended key usages in which its certificate must pass this endpoint's own check */
    private OwnKey keyFor(List<String> uses, Path certificate, Path key) throws TlsException {
        OwnKey own = ownKey(certificate, key);
        for (String use : uses) {
            try {
                trust.requireValid(own.chain().toArray(X509Certificate[]::new), use);
            } catch (CertificateException e) {
                throw refusedByPeers(certificate, String.valueOf(e.getMessage()));
            }
        }
        return own;
    }

    static TlsException refusedByPeers(Path certificate, String flaw) {
        return new TlsException("other members would refuse the certificate " + certificate + ": " + flaw
                + "; it must be valid under --peer-trusted-ca-file, allow serverAuth and clientAuth, and name the host"
                + " of the peer URL as a subject alternative name");
    }

    private <T> T part(Part<T> part, @Nullable Material before, Function<Material, T> previous) throws TlsException {
        try {
            return part.read();
        } catch (TlsException e) {
            if (before == null) {
                throw e;
            }
            failures.add(e.text());
            return previous.apply(before);
        }
    }

    private static List<X509Certificate> authorities(Path file) throws TlsException {
        List<X509Certificate> authorities = certificates(file);
        if (authorities.isEmpty()) {
            throw new TlsException("failed to find any certificate in " + file);
        }
        return authorities;
    }

    /** Why some parts are the previous ones; empty if none is. */
    String failure() {
        return String.join("; ", failures);
    }

    Optional<Expiry> expiry(Instant now) {
        return Expiry.mostUrgent(expiries, now);
    }

    /**
     * A new context for each connection, so that no session is ever resumed. A resuming peer presents no certificate,
     * and would bypass a revocation list or authority that has changed since.
     */
    SSLContext context(boolean isClient) {
        return context(isClient ? clientKey : serverKey, trust);
    }

    OwnKey key(boolean isClient) {
        return Objects.requireNonNull(isClient ? clientKey : serverKey);
    }

    boolean dialsAs(String host) {
        return clientKey != null && HostNames.matches(clientKey.chain().get(0), host);
    }

    Set<BigInteger> revoked() {
        return revoked;
    }

    PeerCheck trust() {
        return trust;
    }

    /** @param own null = present no certificate */
    static SSLContext context(@Nullable OwnKey own, TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own == null ? new OwnKey[0] : new OwnKey[] {own}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    static OwnKey ownKey(Path certificateFile, Path keyFile) throws TlsException {
        byte[] certificate = bytes(certificateFile);
        byte[] key = bytes(keyFile);
        List<X509Certificate> chain = certificates(certificateFile, certificate);
        if (chain.isEmpty() && KeyFiles.block(certificate, "PRIVATE KEY").isPresent()) {
            throw new TlsException(
                    "tls: failed to find certificate PEM data in certificate input, but did find a private"
                            + " key; PEM inputs may have been switched (" + certificateFile + ")");
        }
        if (chain.isEmpty()) {
            throw new TlsException("tls: failed to find any PEM data in certificate input (" + certificateFile + ")");
        }
        return new OwnKey(KeyFiles.certified(keyFile, key, chain.get(0).getPublicKey()), chain);
    }

    /** Those of a CA file, where etcd takes a certificate under any label. */
    static List<X509Certificate> certificates(Path file) throws TlsException {
        byte[] text = bytes(file);
        List<X509Certificate> certificates = certificates(file, text);
        Pem.blocks(text).stream()
                .filter(block -> !block.label().equals("CERTIFICATE"))
                .forEach(block -> bareCertificate(block.content()).ifPresent(certificates::add));
        return certificates;
    }

    /** OpenSSL's TRUSTED CERTIFICATE is none if settings follow it, because those may withdraw the trust. */
    private static Optional<X509Certificate> bareCertificate(byte[] content) {
        try {
            X509Certificate certificate = CertificateReader.read(content);
            return Arrays.equals(certificate.getEncoded(), content) ? Optional.of(certificate) : Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private static List<X509Certificate> certificates(Path file, byte[] text) throws TlsException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Pem.Block block : Pem.blocks(text)) {
            if (block.label().equals("CERTIFICATE")) {
                try {
                    certificates.add(CertificateReader.read(block.content()));
                } catch (GeneralSecurityException e) {
                    throw new TlsException("x509: malformed certificate in " + file + ": " + e.getMessage(), e);
                }
            }
        }
        return certificates;
    }

    private static byte[] bytes(Path file) throws TlsException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            throw new TlsException("open " + file + ": no such file or directory", e);
        } catch (AccessDeniedException e) {
            throw new TlsException("open " + file + ": permission denied", e);
        } catch (IOException e) {
            throw new TlsException("read " + file + ": " + e.getMessage(), e);
        }
    }
}
