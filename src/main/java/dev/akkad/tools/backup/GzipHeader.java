package dev.akkad.tools.backup;

import dev.akkad.base.Bytes;
import dev.akkad.machine.wire.pb.backuppb.Header;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.ZipException;

/** A {@link Header} inside the header of a gzip file (RFC 1952), so that gunzip yields just the content. */
final class GzipHeader {
    static final int BYTES_MAX = 1024;

    /** Deflate; an extra field and a header CRC; no time; unknown system. */
    private static final byte[] MAGIC = {0x1f, (byte) 0x8b, 8, 0b110, 0, 0, 0, 0, 0, (byte) 255};

    private static final byte[] SUBFIELD = {'A', 'k'};
    private static final int MESSAGE_AT = 16;

    private GzipHeader() {}

    static byte[] encode(Header header) {
        return frame(header.toByteArray());
    }

    /** @param start an object's first {@link #BYTES_MAX} bytes */
    static Header decode(byte[] start) throws IOException {
        if (start.length < MESSAGE_AT) {
            throw new EOFException();
        }
        int length = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getChar(MESSAGE_AT - Short.BYTES);
        byte[] message = Arrays.copyOfRange(start, MESSAGE_AT, MESSAGE_AT + length);
        if (!Bytes.wrap(start).startsWith(Bytes.wrap(frame(message)))) {
            throw new ZipException("its header fails the CRC");
        }
        return Header.parseFrom(message);
    }

    private static byte[] frame(byte[] message) {
        ByteBuffer frame =
                ByteBuffer.allocate(MESSAGE_AT + message.length + Short.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        frame.put(MAGIC).putShort((short) (SUBFIELD.length + Short.BYTES + message.length));
        frame.put(SUBFIELD).putShort((short) message.length).put(message);
        CRC32 crc = new CRC32();
        crc.update(frame.array(), 0, frame.position());
        return frame.putShort((short) crc.getValue()).array();
    }
}
