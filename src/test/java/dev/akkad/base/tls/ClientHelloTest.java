package dev.akkad.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;

final class ClientHelloTest {
    private static ClientHello offering(String... protocols) throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        engine.setSSLParameters(parameters);
        byte[] sent = new byte[engine.getSession().getPacketBufferSize()];
        engine.wrap(ByteBuffer.allocate(0), ByteBuffer.wrap(sent));
        return ClientHello.of(sent);
    }

    @Test
    void grpcIsToldFromProbesByItsProtocols() throws Exception {
        assertThat(offering("h2").isFromGrpc()).isTrue();
        assertThat(offering("grpc-exp", "h2").isFromGrpc()).isTrue();
        assertThat(offering("h2", "http/1.1").isFromGrpc()).isFalse();
        assertThat(offering().isFromGrpc()).isFalse();
    }
}
