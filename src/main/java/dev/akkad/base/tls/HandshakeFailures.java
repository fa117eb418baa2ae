package dev.akkad.base.tls;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** The reason of a failed handshake, in Go's words where it has some: people search logs for them. */
public final class HandshakeFailures {
    public static final String NOT_TLS = "tls: first record does not look like a TLS handshake";

    private static final int TEXT_MAX = 300;

    /** BoringSSL writes {@code error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA}. */
    private static final Pattern ALERT = Pattern.compile("(?:^error:.*_ALERT_|Received fatal alert: |; Alert: )(\\w+)");

    /** Those that Go does not spell as their names. Members send certificate_unknown where Go sends bad_certificate. */
    private static final Map<String, String> ALERTS = Map.of(
            "certificate_unknown", "bad certificate",
            "certificate_expired", "expired certificate",
            "certificate_revoked", "revoked certificate",
            "unknown_ca", "unknown certificate authority",
            "bad_record_mac", "bad record MAC",
            "decrypt_error", "error decrypting message",
            "protocol_version", "protocol version not supported");

    /** By a pattern for the texts of the JDK, Netty and BoringSSL. */
    private static final Map<String, String> TEXTS = Map.of(
            "Empty client certificate chain|PEER_DID_NOT_RETURN_A_CERTIFICATE",
                    "tls: client didn't provide a certificate",
            "not an SSL/TLS record|[Uu]nrecognized SSL message|WRONG_VERSION_NUMBER", NOT_TLS,
            "Tag mismatch|Insufficient buffer remaining for AEAD|BAD_DECRYPT", "local error: tls: bad record MAC",
            "no cipher suites in common", "tls: no cipher suite supported by both client and server",
            "Client requested protocol|client supported protocol versions",
                    "tls: client offered only unsupported versions");

    private HandshakeFailures() {}

    /** Whether the connection ended without a verdict. Netty wraps a failed write in a plain {@link SSLException}. */
    public static boolean isAborted(Throwable failure) {
        Throwable cause = failure.getClass() == SSLException.class ? failure.getCause() : failure;
        return cause instanceof IOException && !(cause instanceof SSLException);
    }

    /**
     * The message of the root cause, which names what was wrong with a certificate; the outer ones do not. Truncated,
     * because input that is not TLS is quoted there in full.
     */
    @SuppressWarnings("ReferenceEquality")
    public static String reason(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        if (root instanceof ClosedChannelException) {
            return "EOF";
        }
        String text = root.getMessage() == null ? root.toString() : inGoWords(root, root.getMessage());
        return text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "…" : text;
    }

    private static String inGoWords(Throwable root, String text) {
        if (root instanceof CertificateException) {
            return text.startsWith("x509: ") ? "tls: failed to verify certificate: " + text : text;
        }
        Matcher alert = ALERT.matcher(text);
        if (alert.find()) {
            String name = alert.group(1).toLowerCase(Locale.ROOT);
            return "remote error: tls: " + ALERTS.getOrDefault(name, name.replace('_', ' '));
        }
        return TEXTS.entrySet().stream()
                .filter(known -> Pattern.compile(known.getKey()).matcher(text).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(text);
    }
}
