package dev.akkad.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Pki;
import dev.akkad.Slow;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a revocation does to connections that are open, or half open. */
@Slow
final class RevocationTest {
    private static final int ROUNDS = 5;

    @TempDir
    private Path directory;

    private Pki authority;
    private Path first;
    private Path second;
    private TlsContext server;

    private final class Connection {
        final EmbeddedChannel dialled;
        final EmbeddedChannel accepted;

        Connection(Pki.Pair client) throws TlsException {
            dialled = new EmbeddedChannel(new SslHandler(open(client).clientEngine("127.0.0.1", 1)));
            SslHandler handler = new SslHandler(server.serverEngine());
            accepted = new EmbeddedChannel(handler);
            server.closeOnRevocation(accepted, handler);
        }

        Connection shakeHands() {
            for (int i = 0; i < ROUNDS && accepted.isOpen(); i++) {
                accepted.writeInbound(Unpooled.wrappedBuffer(Link.sent(dialled)));
                dialled.writeInbound(Unpooled.wrappedBuffer(Link.sent(accepted)));
            }
            return this;
        }
    }

    @BeforeEach
    void openTheServer() throws TlsException {
        authority = new Pki(directory, "authority");
        first = authority.revoke(directory.resolve("first.crl"));
        second = authority.revoke(directory.resolve("second.crl"));
        server = open(authority.issue("server"));
    }

    private TlsContext open(Pki.Pair pair) throws TlsException {
        TlsFiles files =
                new TlsFiles(pair.certificate(), pair.key(), null, null, authority.certificate(), first, second);
        return TlsContext.open(new TlsSettings(files, true, true, TlsSettings.Allowed.ANY, Protocols.DEFAULT, false));
    }

    @Test
    void onlyTheRevokedCertificatesConnectionsAreClosed() throws TlsException {
        Pki.Pair lost = authority.issue("lost");
        Connection open = new Connection(lost).shakeHands();
        Connection begun = new Connection(lost);
        Connection other = new Connection(authority.issue("other")).shakeHands();
        assertThat(open.accepted.isOpen()).isTrue();

        authority.revoke(second, lost);
        server.reload();

        assertThat(open.accepted.isOpen()).isFalse();
        assertThat(begun.shakeHands().accepted.isOpen()).isFalse();
        assertThat(other.accepted.isOpen()).isTrue();
    }

    @Test
    void aDamagedListDoesNotKeepTheOtherOut() throws Exception {
        Pki.Pair lost = authority.issue("lost");
        Connection open = new Connection(lost).shakeHands();

        Files.writeString(first, "damaged");
        authority.revoke(second, lost);
        server.reload();

        assertThat(server.hasFailed()).isTrue();
        assertThat(open.accepted.isOpen()).isFalse();
    }
}
