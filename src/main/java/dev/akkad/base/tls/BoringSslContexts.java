package dev.akkad.base.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.internal.tcnative.SSL;
import java.lang.ref.Cleaner;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One {@link Material} in BoringSSL's memory, for TLS 1.3 only. That memory is freed once this is closed or
 * unreachable, and the last of its handlers has left its pipeline.
 */
final class BoringSslContexts {
    static final List<String> GROUPS = List.of("X25519MLKEM768", "x25519", "secp256r1", "secp384r1", "secp521r1");

    private static final Cleaner CLEANER = Cleaner.create();

    private final List<ReferenceCountedOpenSslContext> built = new ArrayList<>();
    private final Cleaner.Cleanable release = CLEANER.register(this, releasing(built));
    private final ReferenceCountedOpenSslContext server;
    private final @Nullable ReferenceCountedOpenSslContext client;
    private final int signatureScheme;

    /** @throws SSLException if this material needs the JDK */
    BoringSslContexts(Material material, List<String> protocols, boolean dials) throws SSLException {
        BoringSslTrust trust = new BoringSslTrust(material.trust());
        for (X509Certificate authority : trust.getAcceptedIssuers()) {
            var unused = BoringSslKeys.signatureScheme(authority); // those it has issued are likely of its kind
        }
        signatureScheme =
                BoringSslKeys.signatureScheme(material.key(false).chain().get(0));
        SslContextBuilder accepting = SslContextBuilder.forServer(BoringSslKeys.factory(material.key(false)))
                .clientAuth(material.trust().asksForCertificate() ? ClientAuth.REQUIRE : ClientAuth.NONE);
        SslContextBuilder dialling =
                dials ? SslContextBuilder.forClient().keyManager(BoringSslKeys.factory(material.key(true))) : null;
        server = build(accepting.trustManager(trust), protocols);
        client = dialling == null ? null : build(dialling.trustManager(trust), protocols);
    }

    private static Runnable releasing(List<ReferenceCountedOpenSslContext> contexts) {
        return () -> contexts.forEach(ReferenceCountedOpenSslContext::release);
    }

    private ReferenceCountedOpenSslContext build(SslContextBuilder builder, List<String> protocols)
            throws SSLException {
        var context = (ReferenceCountedOpenSslContext) builder.sslProvider(SslProvider.OPENSSL_REFCNT)
                .protocols(Protocols.TLS13)
                .ciphers(Protocols.DEFAULT.suites()) // Netty finds the kind of key by those of TLS 1.2
                .option(OpenSslContextOption.GROUPS, GROUPS.toArray(new String[0]))
                .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, HandshakeLimits.MESSAGE_BYTES_MAX)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        protocols))
                .build();
        built.add(context);
        context.sessionContext().setSessionCacheEnabled(false);
        return context;
    }

    /** Null if BoringSSL has nothing in common with that client. */
    @Nullable
    SslHandler accept(ClientHello hello, Executor tasks) {
        return hello.suitsBoringSsl(signatureScheme)
                ? withoutTickets(server.newHandler(ByteBufAllocator.DEFAULT, tasks))
                : null;
    }

    /** Null for an endpoint that does not dial. */
    @Nullable
    SslHandler dial(String host, int port, Executor tasks) {
        return client == null ? null : withoutTickets(client.newHandler(ByteBufAllocator.DEFAULT, host, port, tasks));
    }

    /** Netty enables them for each engine, but no session may be resumed: see {@link Material#context(boolean)}. */
    private static SslHandler withoutTickets(SslHandler handler) {
        SSL.setOptions(((ReferenceCountedOpenSslEngine) handler.engine()).sslPointer(), SSL.SSL_OP_NO_TICKET);
        return handler;
    }

    /** The references that keep native memory alive: our own until closed, and one for each handler. */
    int references() {
        return built.stream().mapToInt(ReferenceCountedOpenSslContext::refCnt).sum();
    }

    void close() {
        release.clean();
    }
}
