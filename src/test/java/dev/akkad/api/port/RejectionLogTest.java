package dev.akkad.api.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.LoggedLines;
import dev.akkad.base.tls.HandshakeFailures;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class RejectionLogTest {
    @RegisterExtension
    final LoggedLines log = new LoggedLines(RejectionLog.class);

    /** The other side has gone by the time that a hello is written. */
    private static Throwable abortedHandshake() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true); // so that it writes without a certificate
        SslHandler handler = new SslHandler(engine);
        ChannelHandler gone = new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
                ReferenceCountUtil.release(bytes);
                promise.setFailure(new ClosedChannelException());
            }
        };
        new EmbeddedChannel(gone, handler).finishAndReleaseAll();
        return handler.handshakeFuture().cause();
    }

    @Test
    void anAbortedHandshakeIsNoRejection() throws Exception {
        Throwable aborted = abortedHandshake();

        new RejectionLog().onFailure("127.0.0.1:1", aborted);

        assertThat(aborted).isInstanceOf(SSLException.class);
        assertThat(log.all()).isEmpty();
        assertThat(HandshakeFailures.reason(aborted)).isEqualTo("EOF");
    }

    @Test
    void anUnreadableCertificateIsOne() {
        Throwable unreadable = new SSLException(new CertificateException(new IOException("too short")));

        new RejectionLog().onFailure("127.0.0.1:1", unreadable);

        assertThat(log.all()).singleElement().asString().contains("rejected connection", "too short");
    }
}
