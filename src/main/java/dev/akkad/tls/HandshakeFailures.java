package dev.akkad.tls;

import java.util.Locale;

/** The reason of a failed handshake, as the client port and the peer port log it. */
public final class HandshakeFailures {
    private static final int TEXT_MAX = 200;
    private static final String ALERT = "_ALERT_";

    private HandshakeFailures() {}

    /**
     * The message of the root cause, which names what was wrong with a certificate; the outer ones do not. Truncated,
     * because input that is not TLS is quoted there in full.
     */
    public static String reason(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        String text = root.getMessage() == null ? root.toString() : inJdkWords(root.getMessage());
        return text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "…" : text;
    }

    /** BoringSSL writes {@code error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA}. */
    private static String inJdkWords(String text) {
        if (!text.startsWith("error:")) {
            return text;
        }
        if (text.endsWith(":PEER_DID_NOT_RETURN_A_CERTIFICATE")) {
            return "Empty client certificate chain";
        }
        int alert = text.indexOf(ALERT);
        return alert < 0
                ? text
                : "Received fatal alert: "
                        + text.substring(alert + ALERT.length()).toLowerCase(Locale.ROOT);
    }
}
