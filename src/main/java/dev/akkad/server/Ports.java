package dev.akkad.server;

import dev.akkad.server.config.ClientSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Detects occupied ports before anything is started or written. */
public final class Ports {
    private static final int ABOVE_EPHEMERAL = 61_000;
    /** So that processes that look at the same time find different ports. */
    private static final int SPREAD = 4000;

    private static final int PORT_MAX = 65_535;

    private Ports() {}

    /** @throws StartupException such as {@code listen tcp 127.0.0.1:2379: bind: address already in use} */
    static void requireFree(List<ServerSettings> members) {
        List<ServerSocket> open = new ArrayList<>();
        try {
            // All stay open until the last is bound, so that one address given twice is found too.
            for (ServerSettings settings : members) {
                for (EtcdUrl url : settings.peer().listenUrls()) {
                    claim(url, false, settings, open);
                }
                ClientSettings client = settings.client();
                client.fronts().forEach(front -> claim(front.listen(), false, settings, open));
                for (List<EtcdUrl> urls : List.of(client.listenUrls(), client.httpUrls(), client.metricsUrls())) {
                    for (List<EtcdUrl> same : Listeners.bySocket(urls)) {
                        claim(same.get(0), client.reusePort(), settings, open);
                    }
                }
            }
        } finally {
            open.forEach(Ports::close);
        }
    }

    private static void claim(EtcdUrl url, boolean isShared, ServerSettings settings, List<ServerSocket> open) {
        if (url.isUnix()) {
            requireDirectory(Path.of(url.host()), settings);
            clear(Path.of(url.host()));
        } else {
            open.add(bind(url, isShared));
        }
    }

    /**
     * The first of {@code count} loopback ports in a row that were free a moment ago. They lie above those that Linux
     * gives to outgoing connections, which could take one before it is bound.
     */
    static int freeRun(int count) {
        return freeRun(count, ABOVE_EPHEMERAL + ThreadLocalRandom.current().nextInt(SPREAD));
    }

    /** The same from the port {@code lowest} on. */
    public static int freeRun(int count, int lowest) {
        int first = lowest;
        for (int port = lowest; port <= PORT_MAX; port++) {
            if (!isFree(port)) {
                first = port + 1;
            } else if (port - first + 1 == count) {
                return first;
            }
        }
        throw StartupException.refused("no " + count + " free ports in a row on the loopback interface");
    }

    private static boolean isFree(int port) {
        try {
            close(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerSocket bind(EtcdUrl url, boolean isShared) {
        String address = url.address();
        try {
            InetAddress host = InetAddress.getByName(url.host());
            address = new EtcdUrl("http", host.getHostAddress(), url.port()).address();
            ServerSocket socket = new ServerSocket();
            try {
                socket.setReuseAddress(true);
                if (isShared) {
                    socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
                }
                socket.bind(new InetSocketAddress(host, url.port()));
                return socket;
            } catch (IOException e) {
                close(socket);
                throw e;
            }
        } catch (BindException e) {
            throw StartupException.refused("listen tcp " + address + ": bind: " + reason(e));
        } catch (IOException e) {
            throw StartupException.refused("listen tcp " + address + ": " + e.getMessage());
        }
    }

    /** The directory may be one that the start is about to create. */
    private static void requireDirectory(Path socket, ServerSettings settings) {
        Path directory = socket.toAbsolutePath().resolveSibling("");
        boolean willExist = Stream.of(settings.dataDir().resolve("member"), settings.walDir())
                .anyMatch(made ->
                        made != null && made.toAbsolutePath().normalize().startsWith(directory.normalize()));
        if (!willExist && Files.notExists(directory)) {
            throw StartupException.refused("listen unix " + socket + ": bind: no such file or directory");
        }
    }

    /** Deletes a stale unix socket file, which a killed process leaves behind and which would prevent listening. */
    private static void clear(Path socket) {
        if (!Files.exists(socket, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (isListening(socket)) {
            throw StartupException.refused("listen unix " + socket + ": bind: address already in use");
        }
        deleteSocket(socket);
    }

    private static boolean isListening(Path socket) {
        try {
            SocketChannel.open(UnixDomainSocketAddress.of(socket)).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void deleteSocket(Path socket) {
        try {
            // Never delete a regular file or directory.
            if (!Files.readAttributes(socket, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .isOther()) {
                throw StartupException.refused("listen unix " + socket + ": bind: address already in use");
            }
            Files.delete(socket);
        } catch (IOException e) {
            throw StartupException.refused("listen unix " + socket + ": " + e.getMessage());
        }
    }

    /** Java's text without the parenthesis that follows it, in lower case as Go has it. */
    private static String reason(BindException e) {
        String text = String.valueOf(e.getMessage());
        int parenthesis = text.indexOf(" (");
        return (parenthesis < 0 ? text : text.substring(0, parenthesis)).toLowerCase(Locale.ROOT);
    }

    private static void close(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new AssertionError("a listening socket closes", e);
        }
    }
}
