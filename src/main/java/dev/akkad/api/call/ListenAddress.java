package dev.akkad.api.call;

import static dev.akkad.base.Checks.require;

import dev.akkad.base.tls.TlsContext;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where to listen, as in {@code --listen-client-urls}.
 *
 * @param host a name or an address, IPv6 without brackets; the path of a unix socket
 * @param port 0 = any free one, see {@code ClientPort.ports}; {@link #UNIX} for a unix socket
 * @param tls null = none
 * @param options restrictions and socket options
 * @param upstream for a {@code --front}, the URL to which it relays on a standby; otherwise empty
 */
public record ListenAddress(String host, int port, @Nullable TlsContext tls, Set<Option> options, String upstream) {
    public enum Option {
        NO_GRPC,
        NO_HTTP,
        /** Serves both TLS and plain text, chosen by the client's first byte. */
        ALSO_PLAIN,
        /** {@code SO_REUSEPORT} */
        SHARED
    }

    public static final int UNIX = -1;

    private static final int PORT_MAX = 65_535;

    public ListenAddress {
        require(!host.isEmpty(), "host: empty (expected: a name or an address)");
        require(port >= UNIX && port <= PORT_MAX, "port: %d (expected: 0..65535)", port);
    }

    public ListenAddress(String host, int port, @Nullable TlsContext tls, Set<Option> options) {
        this(host, port, tls, options, "");
    }

    public ListenAddress(String host, int port, @Nullable TlsContext tls) {
        this(host, port, tls, Set.of());
    }

    public ListenAddress(String host, int port) {
        this(host, port, null);
    }

    public boolean has(Option option) {
        return options.contains(option);
    }

    public boolean isFront() {
        return !upstream.isEmpty();
    }

    public boolean isUnix() {
        return port == UNIX;
    }

    /** Whether client certificates identify users: {@code --client-cert-auth}. */
    public boolean namesUsers() {
        return tls != null && tls.settings().namesUsers();
    }
}
