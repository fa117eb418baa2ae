package dev.akkad.tls;

/** The reason of a failed handshake, as the client port and the peer port log it. */
public final class HandshakeFailures {
    private static final int TEXT_MAX = 200;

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
        String text = root.getMessage() == null ? root.toString() : root.getMessage();
        return text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "…" : text;
    }
}
