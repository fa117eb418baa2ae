package dev.akkad.ctl.client;

import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints, credentials and timeouts of a {@link Client}.
 *
 * @param tls null if TLS is not configured
 * @param user empty for no login
 * @param token sent with each call instead of logging in; may be empty
 * @param dialTimeout for one connection attempt
 * @param keepAliveTime interval between pings while a call is open
 * @param keepAliveTimeout how long the server has to respond to a ping
 */
public record ClientSettings(
        List<Address> addresses,
        @Nullable SSLContext tls,
        String user,
        String password,
        String token,
        Duration dialTimeout,
        Duration keepAliveTime,
        Duration keepAliveTimeout) {
    public ClientSettings {
        addresses = List.copyOf(addresses);
    }

    public boolean usesTls(Address address) {
        return address.security() == Address.Security.ALWAYS
                || address.security() == Address.Security.IF_CONFIGURED && tls != null;
    }

    /** Returns a copy that sends this token instead of logging in. */
    public ClientSettings withToken(String other) {
        return new ClientSettings(addresses, tls, "", "", other, dialTimeout, keepAliveTime, keepAliveTimeout);
    }

    /** Returns a copy with other endpoints. */
    public ClientSettings at(List<Address> others) {
        return new ClientSettings(others, tls, user, password, token, dialTimeout, keepAliveTime, keepAliveTimeout);
    }
}
