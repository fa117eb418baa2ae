package dev.akkad.tools.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/** Speaks enough HTTP/2 to fail each stream as a script says. It serves one connection at a time. */
public final class ScriptedServer implements AutoCloseable {
    /** What the server does with one stream. */
    public interface Answer {
        void send(DataOutputStream out, int id) throws IOException, Http2Exception;
    }

    public static final Answer IGNORE = (out, id) -> {};
    static final Answer REFUSE =
            (out, id) -> frame(out, Frame.RST_STREAM, 0, id, new byte[] {0, 0, 0, Frame.REFUSED_STREAM});

    final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    final BlockingQueue<Long> streamNanos = new LinkedBlockingQueue<>();
    private final Duration greetingDelay;
    private final IntFunction<Answer> script;

    /** @param script is given the number of the stream, from 1 */
    public ScriptedServer(Duration greetingDelay, IntFunction<Answer> script) throws IOException {
        this.greetingDelay = greetingDelay;
        this.script = script;
        Thread thread = new Thread(this::accept, "scripted server");
        thread.setDaemon(true);
        thread.start();
    }

    public static Answer error(int code, String text) {
        return (out, id) -> {
            ByteBuf block = Unpooled.buffer();
            new DefaultHttp2HeadersEncoder()
                    .encodeHeaders(
                            id,
                            new DefaultHttp2Headers()
                                    .status("200")
                                    .set("grpc-status", Integer.toString(code))
                                    .set("grpc-message", text),
                            block);
            frame(out, Frame.HEADERS, Frame.END_HEADERS | Frame.END_STREAM, id, ByteBufUtil.getBytes(block));
        };
    }

    public Address address() {
        return Address.parse("127.0.0.1:" + socket.getLocalPort());
    }

    private void accept() {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                LockSupport.parkNanos(greetingDelay.toNanos());
                serve(new DataInputStream(client.getInputStream()), new DataOutputStream(client.getOutputStream()));
            } catch (IOException | Http2Exception e) {
                // The client or the test has closed the socket.
            }
        }
    }

    private void serve(DataInputStream in, DataOutputStream out) throws IOException, Http2Exception {

        in.readFully(new byte[24]);
        frame(out, Frame.SETTINGS, 0, 0, new byte[0]);
        while (true) {
            int lengthAndType = in.readInt();
            in.readByte();
            int id = in.readInt();
            in.readFully(new byte[lengthAndType >>> 8]);
            if ((lengthAndType & 0xff) != Frame.HEADERS) {
                continue;
            }
            streamNanos.add(System.nanoTime());
            script.apply(streamNanos.size()).send(out, id);
        }
    }

    private static void frame(DataOutputStream out, int type, int flags, int id, byte[] payload) throws IOException {
        out.writeInt(payload.length << 8 | type);
        out.writeByte(flags);
        out.writeInt(id);
        out.write(payload);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
