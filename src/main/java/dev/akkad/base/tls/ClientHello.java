package dev.akkad.base.tls;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a client offers in its first TLS record (RFC 8446, 4.1.2). It only selects the handshake's turn and its
 * implementation, which parses the same bytes again.
 */
public final class ClientHello {
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);
    private static final ClientHello NOTHING = new ClientHello(EMPTY, Map.of());

    private static final int RECORD_HEAD_BYTES = 5;
    private static final int RECORD_BYTES_MAX = 16 * 1024;
    private static final int VERSION_AND_RANDOM_BYTES = 34;
    /** A handshake record, and the major version of all TLS. */
    private static final short RECORD_START = 0x1603;
    /** The message type, and the highest byte of its length. */
    private static final short MESSAGE_START = 0x0100;

    private static final int GROUPS = 10;
    private static final int SIGNATURES = 13;
    private static final int PROTOCOLS = 16;
    private static final int CERTIFICATE_TIMESTAMPS = 18;
    private static final int ENCRYPT_THEN_MAC = 22;
    private static final int VERSIONS = 43;

    private static final int TLS_13 = 0x0304;
    private static final int ED25519 = 0x0807;
    private static final int ED448 = 0x0808;
    private static final int[] SUITES_13 = {0x1301, 0x1302, 0x1303};
    /** The codes of {@link BoringSslContexts#GROUPS}. */
    private static final int[] GROUP_CODES = {0x11ec, 29, 23, 24, 25};

    private static final ByteBuffer ONLY_H2 = ByteBuffer.wrap(new byte[] {0, 3, 2, 'h', '2'});

    private final ByteBuffer suites;
    private final Map<Integer, ByteBuffer> extensions;

    private ClientHello(ByteBuffer suites, Map<Integer, ByteBuffer> extensions) {
        this.suites = suites;
        this.extensions = extensions;
    }

    /** Whether these first bytes of a connection may still become a handshake record. */
    public static boolean isIncomplete(ByteBuffer first) {
        if (first.remaining() < RECORD_HEAD_BYTES) {
            return true;
        }
        int length = first.getChar(first.position() + RECORD_HEAD_BYTES - Short.BYTES);
        return first.getShort(first.position()) == RECORD_START
                && length <= RECORD_BYTES_MAX
                && first.remaining() < RECORD_HEAD_BYTES + length;
    }

    /** Anything but a whole hello in one record offers nothing. */
    public static ClientHello of(byte[] first) {
        try {
            ByteBuffer in = ByteBuffer.wrap(first);
            if (in.getShort() != RECORD_START) {
                return NOTHING;
            }
            in.get(); // minor version
            ByteBuffer record = take(in, in.getChar());
            return record.getShort() == MESSAGE_START ? ofMessage(take(record, record.getChar())) : NOTHING;
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            return NOTHING;
        }
    }

    private static ClientHello ofMessage(ByteBuffer in) {
        take(in, VERSION_AND_RANDOM_BYTES);
        take(in, Byte.toUnsignedInt(in.get())); // session id
        ByteBuffer suites = take(in, in.getChar());
        take(in, Byte.toUnsignedInt(in.get())); // compression methods
        ByteBuffer rest = take(in, in.getChar());
        Map<Integer, ByteBuffer> extensions = new HashMap<>();
        while (rest.hasRemaining()) {
            int type = rest.getChar();
            extensions.put(type, take(rest, rest.getChar()));
        }
        return new ClientHello(suites, extensions);
    }

    private static ByteBuffer take(ByteBuffer in, int length) {
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    /** Whether BoringSSL can agree on TLS 1.3 with this client, if it signs with that scheme. */
    boolean suitsBoringSsl(int signatureScheme) {
        return holdsAny(extension(VERSIONS), Byte.BYTES, TLS_13)
                && holdsAny(suites, 0, SUITES_13)
                && holdsAny(extension(GROUPS), Short.BYTES, GROUP_CODES)
                && verifies(signatureScheme);
    }

    /** gRPC needs HTTP/2. Other clients also offer HTTP/1.1, or name no protocol. */
    public boolean isFromGrpc() {
        ByteBuffer protocols = extension(PROTOCOLS).duplicate();
        String names = StandardCharsets.ISO_8859_1.decode(protocols).toString();
        return names.contains("h2") && !names.contains("http/1.1");
    }

    /**
     * Go asks for certificate timestamps, and knows Ed25519 but not Ed448. OpenSSL, BoringSSL and the JDK each differ
     * in that, and Go's HTTP client also offers HTTP/1.1.
     */
    boolean isFromGrpcGo() {
        return extension(PROTOCOLS).equals(ONLY_H2)
                && extensions.containsKey(CERTIFICATE_TIMESTAMPS)
                && verifies(ED25519)
                && !verifies(ED448);
    }

    /** The JDK names a protocol only if told to, and lacks these extensions of Go, OpenSSL and GnuTLS. */
    public boolean mayBeJdkWithoutProtocol() {
        return Stream.of(PROTOCOLS, CERTIFICATE_TIMESTAMPS, ENCRYPT_THEN_MAC).noneMatch(extensions::containsKey);
    }

    private boolean verifies(int signatureScheme) {
        return holdsAny(extension(SIGNATURES), Short.BYTES, signatureScheme);
    }

    private ByteBuffer extension(int type) {
        return extensions.getOrDefault(type, EMPTY);
    }

    private static boolean holdsAny(ByteBuffer list, int start, int... codes) {
        for (int at = start; at + Short.BYTES <= list.limit(); at += Short.BYTES) {
            for (int code : codes) {
                if (list.getChar(at) == code) {
                    return true;
                }
            }
        }
        return false;
    }
}
