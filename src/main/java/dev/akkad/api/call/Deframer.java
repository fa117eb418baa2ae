package dev.akkad.api.call;

import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits a request body into gRPC messages.
 *
 * <p>A declared length above the limit is rejected before anything is buffered. The buffer grows with the bytes
 * received, so a large declared length alone costs no memory. After an error, further input is ignored.
 */
public final class Deframer {
    private static final int FIRST_ROOM_BYTES = 64 * 1024;

    /** Receives the messages in order. */
    public interface Sink {
        void onMessage(byte[] message);

        void onMalformed(GrpcError error);

        /** Whether a message may take this much memory. If not, the sink has ended the call. */
        default boolean hasRoomFor(int bytes) {
            return true;
        }
    }

    private final Sink sink;
    private final int bytesMax;
    private final @Nullable String encoding;
    private final byte[] prefix = new byte[Frames.PREFIX_BYTES];
    private int prefixFilled;
    private byte[] body = new byte[0];
    private int bodyFilled;
    private boolean failed;

    /** @param encoding value of grpc-encoding, null = none */
    public Deframer(Sink sink, int bytesMax, @Nullable String encoding) {
        this.sink = sink;
        this.bytesMax = bytesMax;
        this.encoding = encoding;
    }

    /** Whether the body may end here. */
    public boolean isBetweenMessages() {
        return prefixFilled == 0;
    }

    /** Reports that the body ended in the middle of a message. */
    public void onEndInside() {
        fail(GrpcErrors.internal("unexpected EOF"));
    }

    public void feed(ByteBuf chunk) {
        int at = chunk.readerIndex();
        int end = chunk.writerIndex();
        while (at < end && !failed) {
            if (prefixFilled < Frames.PREFIX_BYTES) {
                int taken = Math.min(end - at, Frames.PREFIX_BYTES - prefixFilled);
                chunk.getBytes(at, prefix, prefixFilled, taken);
                prefixFilled += taken;
                at += taken;
                if (prefixFilled < Frames.PREFIX_BYTES) {
                    return;
                }
            }
            at += feedBody(chunk, at, end);
        }
    }

    private int feedBody(ByteBuf chunk, int at, int end) {
        long announced = size();
        if (announced > bytesMax) {
            fail(GrpcErrors.messageTooLarge(announced, bytesMax));
            return end - at;
        }
        int size = (int) announced;
        int taken = Math.min(end - at, size - bodyFilled);
        if (bodyFilled + taken > body.length) {
            int capacity = capacity(bodyFilled + taken, size);
            if (!sink.hasRoomFor(capacity)) {
                failed = true;
                body = new byte[0];
                return end - at;
            }
            body = Arrays.copyOf(body, capacity);
        }
        chunk.getBytes(at, body, bodyFilled, taken);
        bodyFilled += taken;
        if (bodyFilled == size) {
            finishMessage(size);
        }
        return taken;
    }

    /** The buffer's length once {@code received} bytes of a message of {@code size} bytes have arrived. */
    static int capacity(int received, int size) {
        return (int) Math.min(size, Math.max(FIRST_ROOM_BYTES, 2L * received));
    }

    private void finishMessage(int size) {
        byte[] message = body.length == size ? body : Arrays.copyOf(body, size);
        boolean isCompressed = prefix[0] != 0;
        body = new byte[0];
        bodyFilled = 0;
        prefixFilled = 0;
        if (isCompressed) {
            decompress(message);
        } else {
            sink.onMessage(message);
        }
    }

    private void decompress(byte[] compressed) {
        if (encoding == null || encoding.equals("identity")) {
            fail(GrpcErrors.internal("grpc: compressed flag set with identity or empty encoding"));
            return;
        }
        if (!encoding.equals("gzip")) {
            fail(GrpcErrors.unknownEncoding(encoding));
            return;
        }
        try (GZIPInputStream in = new Gunzip(compressed)) {
            // It is inflated twice, so that its length is known and paid for before memory is taken.
            long length = in.skip(bytesMax) + (in.read() < 0 ? 0 : 1);
            if (length > bytesMax) {
                fail(GrpcErrors.decompressedTooLarge(bytesMax));
            } else if (sink.hasRoomFor((int) Math.min(Integer.MAX_VALUE, length + compressed.length))) {
                sink.onMessage(inflate(compressed, (int) length));
            } else {
                failed = true;
            }
        } catch (IOException e) {
            fail(GrpcErrors.internal("grpc: failed to decompress the received message: " + e.getMessage()));
        }
    }

    private static byte[] inflate(byte[] compressed, int length) throws IOException {
        try (DataInputStream in = new DataInputStream(new Gunzip(compressed))) {
            byte[] message = new byte[length];
            in.readFully(message);
            return message;
        }
    }

    private void fail(GrpcError error) {
        failed = true;
        sink.onMalformed(error);
    }

    private long size() {
        return (prefix[1] & 0xffL) << 24 | (prefix[2] & 0xffL) << 16 | (prefix[3] & 0xffL) << 8 | prefix[4] & 0xffL;
    }

    /** Bounds the recursion of the JDK's stream, which calls itself once for each empty gzip member. */
    private static final class Gunzip extends GZIPInputStream {
        private static final int EMPTY_MEMBERS_MAX = 100;

        private int depth;

        Gunzip(byte[] compressed) throws IOException {
            super(new ByteArrayInputStream(compressed));
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (++depth > EMPTY_MEMBERS_MAX) {
                throw new IOException("too many empty gzip members");
            }
            int read = super.read(into, offset, length);
            depth--;
            return read;
        }
    }
}
