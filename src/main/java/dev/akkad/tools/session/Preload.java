package dev.akkad.tools.session;

import dev.akkad.base.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.text.DecimalFormatSymbols;
import java.util.Locale;

/**
 * Initializes slow parts of the JDK on a second thread, shortly before a command needs them. Not Netty's or protobuf's
 * classes: their initializers refer to each other, so two threads could deadlock.
 */
public final class Preload {
    private Preload() {}

    /** What every call needs: locale data, with which protobuf formats its version, and sockets. */
    public static void forCalls() {
        DaemonThreads.start("preload", () -> {
            var unusedSymbols = DecimalFormatSymbols.getInstance(Locale.US);
            var unusedAddress = InetAddress.getLoopbackAddress();
            try {
                SocketChannel.open().close();
            } catch (IOException e) {
                // The command's own socket will report it.
            }
        });
    }

    /** Each handshake offers a P-256 key, and for the first one Java 25 spends 60 ms on a table. */
    static void forTls() {
        DaemonThreads.start("preload", () -> {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(new ECGenParameterSpec("secp256r1"));
                var unused = generator.generateKeyPair();
            } catch (GeneralSecurityException e) {
                // Then the handshake offers no such key either.
            }
        });
    }
}
