package dev.akkad.tools.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Locale;

/**
 * A parsed endpoint: {@code host:port}, {@code http://host:port}, {@code https://host:port}, {@code unix://path} or
 * {@code unixs://path}.
 *
 * @param text the endpoint as the user wrote it
 * @param host the name that certificates are checked against and that requests carry
 * @param path the socket file, or empty for TCP
 */
public record Address(String text, Security security, String host, int port, String path) {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /** Whether the endpoint uses TLS. */
    public enum Security {
        NEVER,
        IF_CONFIGURED,
        ALWAYS
    }

    public static Address parse(String text) {
        int mark = text.indexOf("://");
        String scheme = mark < 0 ? "" : text.substring(0, mark).toLowerCase(Locale.ROOT);
        String rest = mark < 0 ? text : text.substring(mark + 3);
        return switch (scheme) {
            case "" -> network(text, Security.IF_CONFIGURED, rest);
            case "http" -> network(text, Security.NEVER, rest);
            case "https" -> network(text, Security.ALWAYS, rest);
            case "unix" -> new Address(text, Security.IF_CONFIGURED, "localhost", 0, rest);
            case "unixs" -> new Address(text, Security.ALWAYS, "localhost", 0, rest);
            default ->
                throw new IllegalArgumentException("endpoint: " + text
                        + " (expected: host:port, http://host:port, https://host:port, unix://path or unixs://path)");
        };
    }

    private static Address network(String text, Security security, String rest) {
        int slash = rest.indexOf('/');
        String place = slash < 0 ? rest : rest.substring(0, slash);
        int colon = place.lastIndexOf(':');
        boolean hasPort = colon >= 0 && !place.endsWith("]");
        String host = hasPort ? place.substring(0, colon) : place;
        int port = security == Security.ALWAYS ? HTTPS_PORT : HTTP_PORT;
        try {
            port = hasPort ? Integer.parseInt(place.substring(colon + 1)) : port;
        } catch (NumberFormatException e) {
            port = 0;
        }
        if (port <= 0 || port > 0xffff || host.isEmpty() && !hasPort) {
            throw new IllegalArgumentException("endpoint: " + text + " (expected: host:port)");
        }
        boolean isBracketed = host.startsWith("[") && host.endsWith("]");
        String name = isBracketed ? host.substring(1, host.length() - 1) : host;
        return new Address(text, security, name.isEmpty() ? "localhost" : name, port, "");
    }

    SocketAddress socketAddress() {
        return path.isEmpty() ? new InetSocketAddress(host, port) : UnixDomainSocketAddress.of(path);
    }

    /** Whether anything listens there. */
    public boolean takesConnections(Duration timeout) {
        try (SocketChannel channel = path.isEmpty() ? SocketChannel.open() : SocketChannel.open(socketAddress())) {
            if (path.isEmpty()) {
                channel.socket().connect(socketAddress(), (int) timeout.toMillis());
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    public boolean isLoopback() {
        return host.matches("localhost|127(\\.\\d+){3}|::1");
    }

    /** The same scheme and port on another host. */
    public Address onHost(String other) {
        Address moved = new Address(text, security, other, port, "");
        return new Address(text.replaceFirst("(?<=://).*|^(?!.*://).*", moved.authority()), security, other, port, "");
    }

    /** Host and port as a URL or the {@code :authority} header has them. */
    public String authority() {
        String name = host.indexOf(':') >= 0 ? "[" + host + "]" : host;
        return path.isEmpty() ? name + ":" + port : host;
    }
}
