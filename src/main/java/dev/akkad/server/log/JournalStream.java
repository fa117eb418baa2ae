package dev.akkad.server.log;

import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The system's journal, {@code --log-outputs=systemd/journal}: lines go to systemd-journald's stream socket, each with
 * the priority of its level.
 */
final class JournalStream extends OutputStream {
    /** journald's stream header: identifier, no unit, default priority 6, and a priority prefix on each line. */
    private static final String HEADER = "akkad\n\n6\n1\n0\n0\n0\n";

    private final Path socket;
    private SocketChannel channel;

    private JournalStream(Path socket) throws IOException {
        this.socket = socket;
        this.channel = open(socket);
    }

    /** @throws IOException if journald is not listening */
    static JournalStream connect(Path socket) throws IOException {
        return new JournalStream(socket);
    }

    private static SocketChannel open(Path socket) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            send(channel, HEADER.getBytes(StandardCharsets.UTF_8));
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw new IOException("can't find journal (" + e.getMessage() + ")", e);
        }
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    /** Writes one whole line. Reconnects after a failed write, or after an interrupt has closed the channel. */
    @Override
    public synchronized void write(byte[] line, int offset, int count) throws IOException {
        if (!channel.isOpen()) {
            channel = open(socket);
        }
        String text = new String(line, offset, count, StandardCharsets.UTF_8);
        try {
            send(channel, ("<" + priority(text) + ">" + text).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static void send(SocketChannel channel, byte[] bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    /** The syslog priority for the level at the start of a line. */
    static int priority(String line) {
        String level = line.startsWith("{\"level\":\"")
                ? line.substring("{\"level\":\"".length())
                : line.substring(line.indexOf('\t') + 1);
        if (level.startsWith("debug")) {
            return 7;
        }
        if (level.startsWith("warn")) {
            return 4;
        }
        if (level.startsWith("error")) {
            return 3;
        }
        return level.startsWith("fatal") ? 2 : 6;
    }

    @Override
    public synchronized void close() throws IOException {
        channel.close();
    }
}
