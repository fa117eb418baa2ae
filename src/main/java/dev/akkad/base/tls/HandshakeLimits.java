package dev.akkad.base.tls;

import java.util.Map;

/** What the other side may send in a handshake. The JDK has lower limits than Go, and only for the whole process. */
public final class HandshakeLimits {
    /** Go's limit, except for certificates. Those it lets be longer, but a member holds them for any stranger. */
    public static final int MESSAGE_BYTES_MAX = 64 << 10;

    /**
     * Anybody can send a valid certificate without having its key, add some of their own, and then stall. Parsed, those
     * take up to 32 times their size. This is enough for about eight ordinary ones.
     */
    static final int SPARE_BYTES_MAX = 4 << 10;

    /** Go checks no more signatures for one chain. */
    static final int CHAIN_LENGTH_MAX = 100;

    private static final Map<String, String> OPTIONS = Map.of(
            "jdk.tls.maxHandshakeMessageSize", Integer.toString(MESSAGE_BYTES_MAX),
            "jdk.tls.maxCertificateChainLength", Integer.toString(CHAIN_LENGTH_MAX));

    private HandshakeLimits() {}

    /** Call before the process first uses TLS. An operator's own values stay. */
    public static void applyToProcess() {
        OPTIONS.forEach(System.getProperties()::putIfAbsent);
    }

    /** Whether an operator has given this option of the JDK a value of their own. */
    static boolean isChosen(String option) {
        String value = System.getProperty(option);
        return value != null && !value.equals(OPTIONS.get(option));
    }
}
