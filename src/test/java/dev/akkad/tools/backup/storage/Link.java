package dev.akkad.tools.backup.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;

/** Relays a loopback port, and closes each connection after so many bytes of responses. */
final class Link implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile long responseBytesMax = Long.MAX_VALUE;

    Link(int port) throws IOException {
        var unused = threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                threads.execute(() -> copy(client, server, () -> Long.MAX_VALUE));
                threads.execute(() -> copy(server, client, () -> responseBytesMax));
            }
        });
    }

    static void copy(Socket from, Socket to, LongSupplier bytesMax) {
        byte[] buffer = new byte[1 << 16];
        try (from;
                to) {
            long total = 0;
            for (int read = 0; read >= 0 && total <= bytesMax.getAsLong(); total += read) {
                to.getOutputStream().write(buffer, 0, read);
                read = from.getInputStream().read(buffer);
            }
        } catch (IOException e) {
            // The other direction has closed both.
        }
    }

    void cutAfter(long bytes) {
        responseBytesMax = bytes;
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
