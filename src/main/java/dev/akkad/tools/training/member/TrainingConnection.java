package dev.akkad.tools.training.member;

import dev.akkad.server.flags.EtcdUrl;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import javax.net.SocketFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A minimal gRPC client for training runs. It writes HTTP/2 frames straight to a socket, because a client library would
 * fill the class-data archive with its own classes.
 */
final class TrainingConnection implements Closeable {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int FRAME_BYTES_MAX = 16_384;
    /** Larger than all responses, as a member's window is than all requests, so flow control can be ignored. */
    private static final int WINDOW_BYTES = 1 << 30;

    private final Socket socket;
    private final EtcdUrl url;
    private final OutputStream out;
    private final DataInputStream in;
    private int nextStream = 1;

    TrainingConnection(SocketFactory sockets, EtcdUrl url) throws IOException {
        socket = connect(sockets, url, "h2");
        this.url = url;
        out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16));
        out.write(PREFACE);
        ByteBuffer window = ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(WINDOW_BYTES);
        out.write(frame(SETTINGS, 0, 0, window.array()));
        out.write(frame(
                WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(WINDOW_BYTES).array()));
    }

    /** @param protocol what to ask for by ALPN, if the factory makes sockets with TLS */
    static Socket connect(SocketFactory sockets, EtcdUrl url, String protocol) throws IOException {
        Socket socket = sockets.createSocket(url.host(), url.port());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        if (socket instanceof SSLSocket tls) {
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {protocol});
            tls.setSSLParameters(parameters);
        }
        return socket;
    }

    /** Writes a call and waits for its end. */
    void call(TrainingCall call) throws IOException {
        int stream = begin(call, END_STREAM);
        out.flush();
        boolean hasEnded = false;
        while (!hasEnded) {
            hasEnded = readFrame(stream);
        }
    }

    /** Begins a call that stays open and that nothing waits for; returns its stream. */
    int open(TrainingCall call) throws IOException {
        return begin(call, 0);
    }

    /** Writes a further request to a stream of {@link #open}. */
    void add(int stream, TrainingCall call) throws IOException {
        out.write(frame(DATA, 0, stream, message(call.bytes())));
    }

    private int begin(TrainingCall call, int flags) throws IOException {
        int stream = nextStream;
        nextStream += 2;
        out.write(frame(HEADERS, END_HEADERS, stream, headers(call.path())));
        byte[] message = message(call.bytes());
        for (int from = 0; from < message.length; from += FRAME_BYTES_MAX) {
            int to = Math.min(from + FRAME_BYTES_MAX, message.length);
            out.write(frame(DATA, to == message.length ? flags : 0, stream, Arrays.copyOfRange(message, from, to)));
        }
        return stream;
    }

    /** @return whether the frame ends the stream {@code awaited} */
    private boolean readFrame(int awaited) throws IOException {
        int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
        int type = in.readUnsignedByte();
        int flags = in.readUnsignedByte();
        int stream = in.readInt();
        in.skipNBytes(length);
        if (type == GO_AWAY) {
            throw new EOFException("received GOAWAY");
        }
        boolean ended = (type == HEADERS || type == DATA) && (flags & END_STREAM) != 0;
        return stream == awaited && (ended || type == RESET);
    }

    private static byte[] frame(int type, int flags, int stream, byte[] payload) {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
        frame.put((byte) 0).putShort((short) payload.length);
        frame.put((byte) type).put((byte) flags).putInt(stream).put(payload);
        return frame.array();
    }

    /** HPACK without table and Huffman code: a zero, then name and value, each prefixed with its length. */
    private byte[] headers(String path) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        List<String> fields = List.of(
                ":method",
                "POST",
                ":scheme",
                url.isTls() ? "https" : "http",
                ":path",
                path,
                ":authority",
                url.address(),
                "content-type",
                "application/grpc",
                "grpc-timeout",
                TIMEOUT_MILLIS + "m",
                "te",
                "trailers");
        for (int i = 0; i < fields.size(); i++) {
            if (i % 2 == 0) {
                block.write(0);
            }
            byte[] text = fields.get(i).getBytes(StandardCharsets.US_ASCII);
            block.write(text.length);
            block.write(text, 0, text.length);
        }
        return block.toByteArray();
    }

    /** gRPC puts a flag and the length before each message. */
    private static byte[] message(byte[] request) {
        ByteBuffer message = ByteBuffer.allocate(5 + request.length);
        return message.put((byte) 0).putInt(request.length).put(request).array();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
