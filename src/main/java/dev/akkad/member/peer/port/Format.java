package dev.akkad.member.peer.port;

import static dev.akkad.base.Checks.require;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.Bytes;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.link.Introduction;
import dev.akkad.member.peer.remote.PeerUrls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of a connection between members; numbers are big endian.
 *
 * <pre>
 *   mark          "AKKAD"
 *   greeting      version:4 cluster:8 member:8
 *   introduction  length:4 greeting to:8 count:1 (length:2 url)…   a later version may append to it
 *   payload       length:4 bytes
 *   ping          -1:4
 *   receipt       0:1
 *   reply         length:1 bytes
 * </pre>
 */
final class Format {
    /** Artery's mark is {@code AKKA} and a stream id of 1 to 3, so the fifth byte tells the two apart. */
    static final byte[] MARK = "AKKAD".getBytes(US_ASCII);

    /** Named in the TLS handshake (ALPN). */
    static final String PROTOCOL = "akkad-peer/1";

    static final int GREETING_BYTES = 20;
    static final int INTRODUCTION_BYTES_MAX = 4096;
    static final int PING = -1;
    private static final int REPLY_BYTES_MAX = 255;

    private Format() {}

    static ByteBuf encode(Greeting greeting) {
        return write(greeting, Unpooled.buffer(GREETING_BYTES));
    }

    private static ByteBuf write(Greeting greeting, ByteBuf out) {
        return out.writeInt(greeting.version()).writeLong(greeting.clusterId()).writeLong(greeting.memberId());
    }

    static byte[] reply(Bytes payload) {
        int length = payload.length();
        require(length > 0 && length <= REPLY_BYTES_MAX, "a reply of %d bytes (expected: 1..255)", length);
        return ByteBuffer.allocate(1 + length)
                .put((byte) length)
                .put(payload.unsafeArray())
                .array();
    }

    static Greeting greeting(ByteBuf in) {
        int version = in.readInt();
        return new Greeting(in.readLong(), in.readLong(), version);
    }

    static ByteBuf encode(Introduction introduction) {
        ByteBuf out = write(introduction.from(), Unpooled.buffer().writeInt(0));
        out.writeLong(introduction.to()).writeByte(introduction.urls().size());
        for (String url : introduction.urls()) {
            byte[] text = url.getBytes(UTF_8);
            out.writeShort(text.length).writeBytes(text);
        }
        return out.setInt(0, out.writerIndex() - Integer.BYTES);
    }

    /** @throws RuntimeException if it is cut short, or names a URL that cannot be dialled */
    static Introduction introduction(byte[] body) {
        ByteBuf in = Unpooled.wrappedBuffer(body);
        Greeting from = greeting(in);
        long to = in.readLong();
        List<String> urls = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            String url = in.readCharSequence(in.readUnsignedShort(), UTF_8).toString();
            require(PeerUrls.isValid(url), "peer URL: %s (expected: one that can be dialled)", url);
            urls.add(url);
        }
        return new Introduction(from, to, urls);
    }
}
