package dev.akkad.api.http2;

import java.nio.charset.StandardCharsets;

/** The encoding of {@code grpc-message}: printable ASCII as it is, every other UTF-8 byte as %XX. */
final class PercentText {
    private static final String DIGITS = "0123456789ABCDEF";

    private PercentText() {}

    static String encode(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        StringBuilder encoded = new StringBuilder(bytes.length);
        for (byte b : bytes) {
            if (b >= ' ' && b <= '~' && b != '%') {
                encoded.append((char) b);
            } else {
                encoded.append('%').append(DIGITS.charAt((b >> 4) & 0xf)).append(DIGITS.charAt(b & 0xf));
            }
        }
        return encoded.toString();
    }
}
