package dev.akkad.base.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Loads BoringSSL once for the JVM. Netty unpacks it into {@code io.netty.native.workdir}, else the temporary
 * directory, and deletes the file at once.
 */
final class BoringSslLibrary {
    /** BoringSSL would ignore what an operator restricts with these. */
    private static final List<String> JDK_OPTIONS = List.of(
            "java.security.properties",
            "jdk.tls.namedGroups",
            "jdk.tls.client.SignatureSchemes",
            "jdk.tls.server.SignatureSchemes",
            "jdk.tls.maxHandshakeMessageSize",
            "jdk.tls.maxCertificateChainLength",
            "jdk.tls.client.maxInboundCertificateChainLength",
            "jdk.tls.server.maxInboundCertificateChainLength");

    private BoringSslLibrary() {}

    private static final class Holder {
        static final Optional<String> OBSTACLE = load();
    }

    /** Why it cannot be used; empty once it is loaded. */
    static Optional<String> obstacle() {
        return Holder.OBSTACLE;
    }

    static boolean isShipped() {
        try {
            Class.forName("io.netty.internal.tcnative.SSL", false, BoringSslLibrary.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static Optional<String> load() {
        if (!isShipped()) {
            return Optional.of("BoringSSL is not on the class path");
        }
        if ("jdk".equals(System.getProperty("akkad.tls"))) {
            return Optional.of("akkad.tls=jdk is set");
        }
        for (String option : JDK_OPTIONS) {
            if (HandshakeLimits.isChosen(option)) {
                return Optional.of(option + " is set");
            }
        }
        if (!hasGlibc()) {
            return Optional.of("BoringSSL needs Linux with glibc");
        }
        try {
            return OpenSsl.isAvailable()
                    ? Optional.empty()
                    : Optional.of("cannot load BoringSSL, which needs libgcc and a writable temporary directory"
                            + " without noexec: " + HandshakeFailures.reason(OpenSsl.unavailabilityCause()));
        } catch (LinkageError e) {
            return Optional.of("cannot load BoringSSL: " + HandshakeFailures.reason(e));
        }
    }

    /** Under musl the library may load, and then crash the JVM. */
    private static boolean hasGlibc() {
        try {
            return !Files.readString(Path.of("/proc/self/maps"), ISO_8859_1).contains("/ld-musl-");
        } catch (IOException e) {
            return false;
        }
    }
}
