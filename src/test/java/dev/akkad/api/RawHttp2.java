package dev.akkad.api;

import dev.akkad.base.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An HTTP/2 client that follows no rule by itself: it answers nothing and sends only what the test gives it. */
public final class RawHttp2 implements AutoCloseable {
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RESET = 3;
    static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int GO_AWAY = 7;
    public static final int ACK = 1;

    private static final int CONTINUATION = 9;
    private static final int END_HEADERS = 4;
    private static final int FRAME_BYTES_MAX = 16_384;
    private static final int PATIENCE_MILLIS = 20_000;
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    public record Frame(int type, int flags, int stream, Bytes payload) {
        public int number(int offset) {
            return java.nio.ByteBuffer.wrap(payload.unsafeArray()).getInt(offset);
        }
    }

    public RawHttp2(int port) {
        try {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.setTcpNoDelay(true);
            in = new DataInputStream(socket.getInputStream());
            out = new DataOutputStream(socket.getOutputStream());
            out.write(PREFACE.getBytes(StandardCharsets.US_ASCII));
            send(SETTINGS, 0, 0, new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void send(int type, int flags, int stream, byte[] payload) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream frame = new DataOutputStream(bytes);
            frame.writeByte(payload.length >> 16);
            frame.writeShort(payload.length);
            frame.writeByte(type);
            frame.writeByte(flags);
            frame.writeInt(stream);
            frame.write(payload);
            out.write(bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens a call and leaves it open. */
    public void call(int stream, String path) {
        call(stream, path, List.of());
    }

    /** @param more headers as {@code name value} */
    void call(int stream, String path, List<String> more) {
        post(stream, path, "application/grpc", more);
    }

    public void post(int stream, String path, String contentType, List<String> more) {
        List<String> headers = new ArrayList<>(List.of(
                ":method POST", ":scheme http", ":path " + path, ":authority x", "content-type " + contentType));
        headers.addAll(more);
        open(stream, headers);
    }

    /** @param headers all of them, as {@code name value} */
    public void open(int stream, List<String> headers) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (String header : headers) {
            block.write(0); // a literal without indexing
            for (String part : header.split(" ", 2)) {
                byte[] text = part.getBytes(StandardCharsets.UTF_8);
                writeLength(block, text.length);
                block.writeBytes(text);
            }
        }
        byte[] all = block.toByteArray();
        for (int at = 0; at < all.length; at += FRAME_BYTES_MAX) {
            int end = Math.min(all.length, at + FRAME_BYTES_MAX);
            int flags = end == all.length ? END_HEADERS : 0;
            send(at == 0 ? HEADERS : CONTINUATION, flags, stream, Arrays.copyOfRange(all, at, end));
        }
    }

    /** See RFC 7541, 5.1. */
    private static void writeLength(ByteArrayOutputStream block, int length) {
        block.write(Math.min(length, 127));
        for (int rest = length - 127; rest >= 0; rest = rest < 128 ? -1 : rest >> 7) {
            block.write(rest < 128 ? rest : 128 | (rest & 127));
        }
    }

    /** The next frame of this type, skipping others; null if the connection ends first. */
    public @Nullable Frame next(int type) {
        Frame frame = next();
        while (frame != null && frame.type() != type) {
            frame = next();
        }
        return frame;
    }

    /** Null if the connection ends first. */
    public @Nullable Frame next() {
        try {
            int length = in.readUnsignedByte() << 16;
            length |= in.readUnsignedShort();
            int type = in.readUnsignedByte();
            int flags = in.readUnsignedByte();
            int stream = in.readInt();
            byte[] payload = new byte[length];
            in.readFully(payload);
            return new Frame(type, flags, stream, Bytes.wrap(payload));
        } catch (EOFException e) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
