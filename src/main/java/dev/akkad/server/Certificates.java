package dev.akkad.server;

import dev.akkad.api.port.PortLoop;
import dev.akkad.base.tls.SelfSigned;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.base.tls.TlsException;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.base.tls.TlsSettings;
import dev.akkad.member.health.meter.Guard;
import dev.akkad.member.health.meter.PortMeters;
import dev.akkad.member.runtime.system.FreshThread;
import dev.akkad.server.config.TransportSecurity;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's TLS contexts, loaded at startup.
 *
 * @param client of the client port; null = no TLS there
 * @param peer of the peer port; null = no TLS there
 */
public record Certificates(
        @Nullable TlsContext client, @Nullable TlsContext peer) {
    private static final long CHECK_MILLIS = 15_000;

    /** @throws StartupException when a file cannot be used, or a self-signed certificate cannot be generated */
    public static Certificates open(TransportSecurity security) {
        long years = security.selfSignedYears();
        return new Certificates(open(security.client(), years, false), open(security.peer(), years, true));
    }

    private static @Nullable TlsContext open(TransportSecurity.@Nullable Side side, long years, boolean isForPeers) {
        if (side == null) {
            return null;
        }
        try {
            TransportSecurity.Made made = side.made();
            TlsSettings settings = side.settings();
            settings = made == null ? settings : settings.withFiles(files(settings.files(), made, years));
            TlsContext tls = isForPeers ? TlsContext.openForPeers(settings) : TlsContext.open(settings);
            if (!side.dialledHosts().isEmpty()) {
                tls.requireNameAmong(side.dialledHosts());
            }
            tls.prepareOn(new FreshThread("akkad-tls-start"));
            return tls;
        } catch (TlsException e) {
            throw StartupException.refused(e.text());
        } catch (IOException e) {
            throw StartupException.refused("failed to get self-signed certs: " + e.getMessage());
        }
    }

    void reload() {
        Stream.of(client, peer).filter(Objects::nonNull).forEach(TlsContext::forceReload);
        checkExpiry();
    }

    /** On a timer, because otherwise only a new connection reads a renewed file. */
    void monitor(PortLoop loop, PortMeters meters) {
        bind(meters, PortMeters.Port.CLIENT, client);
        bind(meters, PortMeters.Port.PEER, peer);
        if (client != null || peer != null) {
            loop.offload(this::checkExpiry);
            loop.repeat(CHECK_MILLIS, () -> loop.offload(this::checkExpiry));
        }
    }

    private static void bind(PortMeters meters, PortMeters.Port port, @Nullable TlsContext tls) {
        if (tls != null) {
            meters.bindCertificate(port, () -> tls.validity(Instant.now()));
            meters.bindGuard(port == PortMeters.Port.CLIENT ? Guard.CLIENT_TLS : Guard.PEER_TLS, tls::hasFailed);
        }
    }

    private void checkExpiry() {
        Stream.of(client, peer).filter(Objects::nonNull).forEach(tls -> tls.checkExpiry(Instant.now()));
    }

    private static TlsFiles files(TlsFiles given, TransportSecurity.Made made, long years) throws IOException {
        TlsFiles own = SelfSigned.files(made.directory(), made.hosts(), Instant.now(), years, new SecureRandom());
        return new TlsFiles(
                own.certificate(), own.key(), null, null, given.authority(), given.revoked(), given.alsoRevoked());
    }
}
