package dev.akkad.api.http2;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.akkad.api.call.Frames;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Collects the frames written in one turn of the loop into one buffer: complete unary responses (HEADERS, DATA,
 * trailers with OK) and messages of streams (DATA).
 *
 * <p>The header blocks are constants of static and literal entries, so they neither depend on the HPACK table nor
 * change it (RFC 7541, 6.2.2). After the client changes the table size, the encoder must acknowledge it first, so the
 * next response goes through the encoder.
 */
final class AnswerBuffer {
    private static final int FRAME_HEAD_BYTES = 9;
    /** What every peer accepts (RFC 9113, 4.2). */
    private static final int FRAME_BYTES_MAX = 16_384;

    private static final int ROOM_BYTES_MIN = 512;
    private static final int ROOM_BYTES_MAX = 32 * 1024;
    private static final byte DATA = 0;
    private static final byte HEADERS = 1;
    private static final byte END_STREAM = 1;
    private static final byte END_HEADERS = 4;

    /** {@code :status: 200} is entry 8 of the static table, {@code content-type} is 31. */
    private static final byte[] HEAD = block((byte) 0x88, (byte) 0x0f, (byte) 0x10, "application/grpc");

    private static final byte[] TAIL = tail();

    /** One for each event loop, because thousands of connections would each keep the largest that they have needed. */
    private static final FastThreadLocal<byte[]> SCRATCH = new FastThreadLocal<>() {
        @Override
        protected byte[] initialValue() {
            return new byte[FRAME_BYTES_MAX];
        }
    };

    private final ChannelHandlerContext context;
    private @Nullable ByteBuf out;
    private boolean isTableSizeAnnounced;

    /**
     * The size of the next buffer, which follows what the last one held. One turn may fill thousands, one for each
     * connection and one after each error, and they all wait for its end.
     */
    private int roomBytes = ROOM_BYTES_MIN;

    /** The stream whose DATA frame ends the buffer, 0 = none; and where that frame begins. */
    private int openStream;

    private int openIndex;

    AnswerBuffer(ChannelHandlerContext context) {
        this.context = context;
    }

    private static byte[] block(byte status, byte literal, byte name, String value) {
        byte[] text = value.getBytes(StandardCharsets.US_ASCII);
        byte[] block = new byte[4 + text.length];
        block[0] = status;
        block[1] = literal;
        block[2] = name;
        block[3] = (byte) text.length;
        System.arraycopy(text, 0, block, 4, text.length);
        return block;
    }

    /** {@code grpc-status: 0}, with a literal name. */
    private static byte[] tail() {
        byte[] name = "grpc-status".getBytes(StandardCharsets.US_ASCII);
        byte[] block = new byte[2 + name.length + 2];
        block[1] = (byte) name.length;
        System.arraycopy(name, 0, block, 2, name.length);
        block[block.length - 2] = 1;
        block[block.length - 1] = '0';
        return block;
    }

    /** Whether an answer with so many bytes of DATA may be added now. */
    boolean takes(int dataBytes) {
        return isTableSizeAnnounced && fitsFrame(dataBytes);
    }

    static boolean fitsFrame(int dataBytes) {
        return dataBytes <= FRAME_BYTES_MAX;
    }

    /** The client changed the size of the header table. */
    void onHeaderTableChanged() {
        isTableSizeAnnounced = false;
    }

    /** The encoder wrote a header block, including any pending table size update. */
    void onHeadersWritten() {
        isTableSizeAnnounced = true;
    }

    void addAnswer(int streamId, MessageLite message) {
        int size = message.getSerializedSize();
        ByteBuf buffer = beginAnswer(streamId, Frames.PREFIX_BYTES + size);
        data(buffer, streamId, message, size);
        endAnswer(buffer, streamId);
    }

    /** @param frame an encoded message with its prefix */
    void addAnswer(int streamId, ByteBuf frame) {
        ByteBuf buffer = beginAnswer(streamId, frame.readableBytes());
        frameHead(buffer, frame.readableBytes(), DATA, (byte) 0, streamId);
        buffer.writeBytes(frame);
        endAnswer(buffer, streamId);
    }

    private ByteBuf beginAnswer(int streamId, int dataBytes) {
        openStream = 0;
        ByteBuf buffer = room(3 * FRAME_HEAD_BYTES + HEAD.length + dataBytes + TAIL.length);
        frameHead(buffer, HEAD.length, HEADERS, END_HEADERS, streamId);
        return buffer.writeBytes(HEAD);
    }

    private static void endAnswer(ByteBuf buffer, int streamId) {
        frameHead(buffer, TAIL.length, HEADERS, (byte) (END_HEADERS | END_STREAM), streamId);
        buffer.writeBytes(TAIL);
    }

    /** Messages of one stream in a row share a DATA frame, because clients pay for each frame. */
    void addMessage(int streamId, byte[] frame) {
        ByteBuf buffer = room(FRAME_HEAD_BYTES + frame.length);
        int joinedBytes = buffer.writerIndex() - openIndex - FRAME_HEAD_BYTES + frame.length;
        if (streamId == openStream && fitsFrame(joinedBytes)) {
            buffer.setMedium(openIndex, joinedBytes);
        } else {
            openStream = streamId;
            openIndex = buffer.writerIndex();
            frameHead(buffer, frame.length, DATA, (byte) 0, streamId);
        }
        buffer.writeBytes(frame);
    }

    private void data(ByteBuf buffer, int streamId, MessageLite message, int size) {
        frameHead(buffer, Frames.PREFIX_BYTES + size, DATA, (byte) 0, streamId);
        buffer.writeByte(0).writeInt(size);
        body(buffer, message, size);
    }

    private ByteBuf room(int bytes) {
        ByteBuf buffer = out;
        if (buffer != null && buffer.writableBytes() < bytes) {
            write();
            buffer = null;
        }
        if (buffer == null) {
            buffer = context.alloc().directBuffer(Math.max(roomBytes, bytes));
            out = buffer;
            openStream = 0;
        }
        return buffer;
    }

    private static void frameHead(ByteBuf buffer, int length, byte type, byte flags, int streamId) {
        buffer.writeMedium(length).writeByte(type).writeByte(flags).writeInt(streamId);
    }

    private void body(ByteBuf buffer, MessageLite message, int size) {
        byte[] scratch = SCRATCH.get();
        try {
            CodedOutputStream coded = CodedOutputStream.newInstance(scratch, 0, size);
            message.writeTo(coded);
        } catch (IOException e) {
            throw new UncheckedIOException("an array has no I/O", e);
        }
        buffer.writeBytes(scratch, 0, size);
    }

    /** Writes the collected frames to the channel without flushing. */
    void write() {
        ByteBuf buffer = out;
        out = null;
        if (buffer != null) {
            roomBytes = Math.max(ROOM_BYTES_MIN, Math.min(ROOM_BYTES_MAX, 4 * buffer.readableBytes()));
            var unused = context.write(buffer, context.voidPromise());
        }
    }

    void release() {
        ByteBuf buffer = out;
        out = null;
        if (buffer != null) {
            buffer.release();
        }
    }
}
