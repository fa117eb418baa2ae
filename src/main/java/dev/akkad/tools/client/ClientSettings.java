package dev.akkad.tools.client;

import dev.akkad.base.net.HttpCall;
import dev.akkad.base.tls.ClientTls;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints, credentials and timeouts of a {@link Client}.
 *
 * @param tls null if TLS is not configured
 * @param dialTimeout for one connection attempt
 * @param keepAliveTime interval between pings while a call is open
 * @param keepAliveTimeout how long the server has to respond to a ping
 * @param cluster its name in errors, for a command that talks to two; otherwise empty
 */
public record ClientSettings(
        List<Address> addresses,
        @Nullable ClientTls tls,
        Login login,
        Duration dialTimeout,
        Duration keepAliveTime,
        Duration keepAliveTimeout,
        String cluster) {
    public ClientSettings {
        addresses = List.copyOf(addresses);
    }

    public ClientSettings(
            List<Address> addresses,
            @Nullable ClientTls tls,
            Login login,
            Duration dialTimeout,
            Duration keepAliveTime,
            Duration keepAliveTimeout) {
        this(addresses, tls, login, dialTimeout, keepAliveTime, keepAliveTimeout, "");
    }

    public boolean usesTls(Address address) {
        return address.security() == Address.Security.ALWAYS
                || address.security() == Address.Security.IF_CONFIGURED && tls != null;
    }

    /** A plain HTTP request to a member, with the TLS of its calls and like them without a proxy. */
    public HttpCall get(Address address, String path, Duration timeout) throws IOException {
        String scheme = usesTls(address) ? "https://" : "http://";
        HttpCall call = new HttpCall("GET", URI.create(scheme + address.authority() + path), timeout);
        return usesTls(address) && tls != null ? call.sockets(tls.sockets()) : call;
    }

    /** Empty for no login. */
    public String user() {
        return login.user();
    }

    /** Returns a copy that sends this token instead of logging in. */
    public ClientSettings withToken(Secret token) {
        return new ClientSettings(
                addresses, tls, Login.ofToken(token), dialTimeout, keepAliveTime, keepAliveTimeout, cluster);
    }

    /** Returns a copy with other endpoints. */
    public ClientSettings at(List<Address> others) {
        return new ClientSettings(others, tls, login, dialTimeout, keepAliveTime, keepAliveTimeout, cluster);
    }

    public ClientSettings named(String name) {
        return new ClientSettings(addresses, tls, login, dialTimeout, keepAliveTime, keepAliveTimeout, name);
    }
}
