package dev.akkad.base.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which connections of one endpoint BoringSSL serves; the JDK serves the others. Thread-safe.
 *
 * <p>BoringSSL refuses peers that we accept: those with an Ed25519 or P-521 key, or whose key usage lacks
 * digitalSignature. Netty has no option for that, and a certificate arrives too late to change the implementation. So
 * where peers present certificates, BoringSSL serves only those that dial again by themselves, members and Go's gRPC.
 * A host with which it has failed gets the JDK for a while.
 */
public final class BoringSsl {
    private static final Logger LOG = LoggerFactory.getLogger(BoringSsl.class);

    /** With this many, all hosts get the JDK. */
    static final int FAILED_HOSTS_MAX = 1_024;

    private static final Duration FALLBACK = Duration.ofHours(1);

    /** A client that sends no certificate may have one that BoringSSL did not ask for, but has mostly forgotten it. */
    private static final Duration FALLBACK_WITHOUT_CERTIFICATE = Duration.ofMinutes(1);

    private final TlsContext tls;
    private final List<String> protocols;
    private final boolean isForPeers;

    /** Until when. */
    private final Map<String, Instant> failedHosts = new ConcurrentHashMap<>();

    /** The peers that have accepted a handshake of BoringSSL. */
    private final Set<String> servers = ConcurrentHashMap.newKeySet();

    private @Nullable Material material;
    private @Nullable BoringSslContexts contexts;

    BoringSsl(TlsContext tls, List<String> protocols, boolean isForPeers) {
        this.tls = tls;
        this.protocols = protocols;
        this.isForPeers = isForPeers;
    }

    /**
     * A handler for one inbound connection; null = use the JDK. Whoever adds it to no pipeline must release its engine.
     *
     * @param host where the connection comes from
     */
    public @Nullable SslHandler accept(ClientHello hello, String host, Executor tasks) {
        boolean dialsAgain = isForPeers || hello.isFromGrpcGo();
        if (tls.settings().asksForCertificate() && !dialsAgain || hasFailed(host)) {
            return null;
        }
        tls.reload();
        synchronized (this) {
            BoringSslContexts current = contexts();
            return current == null ? null : watched(current.accept(hello, tasks), host);
        }
    }

    /** The same for one outbound connection; the server's certificate must match {@code host}. */
    public @Nullable SslHandler dial(String host, int port, Executor tasks) {
        String address = host + ":" + port;
        if (hasFailed(address)) {
            return null;
        }
        tls.reload();
        synchronized (this) {
            BoringSslContexts current = contexts();
            return current == null ? null : watched(current.dial(Addresses.unbracketed(host), port, tasks), address);
        }
    }

    /** Adds a dialler's handler, so that closing the connection from this side is not taken for a refusal. */
    public static void addDialling(ChannelPipeline pipeline, SslHandler handler) {
        pipeline.addFirst(handler, new ChannelOutboundHandlerAdapter() {
            @Override
            public void close(ChannelHandlerContext context, ChannelPromise promise) {
                ((Promise<?>) handler.handshakeFuture()).tryFailure(new CancellationException("given up"));
                var unused = context.close(promise);
            }
        });
    }

    /** For the files as last read; null if they need the JDK. */
    synchronized @Nullable BoringSslContexts contexts() {
        Material latest = tls.material();
        if (latest != material) {
            material = latest;
            if (contexts != null) {
                contexts.close();
                contexts = null;
            }
            Optional<String> obstacle = open(latest);
            if (obstacle.isPresent()) {
                LOG.info("{} TLS uses the JDK: {}", endpoint(), obstacle.get());
            } else {
                LOG.info("{} TLS uses BoringSSL, and the JDK for connections that need it", endpoint());
            }
        }
        return contexts;
    }

    /** @return why it could not */
    private Optional<String> open(Material latest) {
        if (!tls.settings().files().hasCertificate()) {
            return Optional.of("there is no certificate");
        }
        if (!tls.settings().protocols().versions().contains(Protocols.TLS13)) {
            return Optional.of("TLS 1.3 is disabled");
        }
        if (BoringSslLibrary.obstacle().isPresent()) {
            return BoringSslLibrary.obstacle();
        }
        try {
            contexts = new BoringSslContexts(latest, protocols, isForPeers);
            return Optional.empty();
        } catch (SSLException e) {
            return Optional.of(HandshakeFailures.reason(e));
        }
    }

    private String endpoint() {
        return isForPeers ? "peer" : "client";
    }

    void forgetFailures(Instant now) {
        failedHosts.values().removeIf(now::isAfter);
    }

    private boolean hasFailed(String host) {

        return failedHosts.size() >= FAILED_HOSTS_MAX || failedHosts.containsKey(host);
    }

    private @Nullable SslHandler watched(@Nullable SslHandler handler, String host) {
        if (handler != null) {
            boolean isOutbound = handler.engine().getUseClientMode();

            var unused = handler.handshakeFuture().addListener(done -> {
                if (done.isSuccess() && isOutbound) {
                    servers.add(host);
                } else if (!done.isSuccess() && mayJdkSucceed(done.cause(), isOutbound && !servers.contains(host))) {
                    fallBack(host, HandshakeFailures.reason(done.cause()));
                }
            });
        }
        return handler;
    }

    private void fallBack(String host, String reason) {
        boolean lacksCertificate = reason.contains("provide a certificate");
        Duration time = lacksCertificate ? FALLBACK_WITHOUT_CERTIFICATE : FALLBACK;
        if (failedHosts.putIfAbsent(host, tls.lastCheck().plus(time)) == null) {
            LOG.info(
                    lacksCertificate
                            ? "{} TLS tries the JDK for {} for a minute: {}"
                            : "{} TLS uses the JDK for {} for an hour: {}",
                    endpoint(),
                    host,
                    reason);
        }
    }

    /** Not after our own verdict or a time-out, nor if the other side went away.
     *
     * @param mayRefuseByClosing as some servers do that know no TLS 1.3
     */
    private static boolean mayJdkSucceed(Throwable failure, boolean mayRefuseByClosing) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            boolean isClosed = cause instanceof IOException && !(cause instanceof SSLException);
            // A dialler that gives up sends its alert unencrypted, when the server expects encrypted records already.
            boolean isGivenUp = cause instanceof CancellationException
                    || cause instanceof SslHandshakeTimeoutException
                    || String.valueOf(cause.getMessage()).contains("BAD_PACKET_LENGTH");
            if (cause instanceof CertificateException
                    || cause instanceof NotSslRecordException
                    || isGivenUp
                    || isClosed && !mayRefuseByClosing) {
                return false;
            }
        }
        return true;
    }
}
