package dev.akkad.it.packaging;

import dev.akkad.Pki;
import dev.akkad.base.DaemonThreads;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.SocketFactory;

/** Shows a client certificate for a browser, because headless Chromium has no store for one. */
final class CertificateTunnel implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    CertificateTunnel(Pki authority, Pki.Pair client, int port) throws IOException {
        JdkSslContext tls = (JdkSslContext) SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(authority.certificate().toFile())
                .keyManager(client.certificate().toFile(), client.key().toFile())
                .build();
        DaemonThreads.start("tunnel", () -> relay(tls.context().getSocketFactory(), port));
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    private void relay(SocketFactory tls, int port) {
        try {
            while (true) {
                Socket near = listener.accept();
                Socket far = tls.createSocket(InetAddress.getLoopbackAddress(), port);
                DaemonThreads.start("tunnel-out", () -> carry(near, far));
                DaemonThreads.start("tunnel-in", () -> carry(far, near));
            }
        } catch (IOException e) {
            // The test has ended, and closed the listener or the member.
        }
    }

    private static void carry(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One of the ends is gone.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
