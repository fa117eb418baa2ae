package dev.akkad.api.http;

import dev.akkad.api.call.ApiSettings;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Protection against foreign web pages: the allowed CORS origins and host names. */
final class HttpAccess {
    static final int MISDIRECTED = 421;
    private static final String ANY = "*";

    private final Set<String> origins;
    private final Set<String> hosts;

    HttpAccess(ApiSettings.Http http) {
        origins = http.corsOrigins();
        hosts = http.hosts();
    }

    /** Adds the CORS headers if the request's origin is allowed. */
    void allowOrigin(HttpServerRequest request) {
        String origin = allowedOrigin(request.getHeader("Origin"));
        if (origin != null) {
            request.response()
                    .putHeader("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE")
                    .putHeader("Access-Control-Allow-Origin", origin)
                    .putHeader("Access-Control-Allow-Headers", "accept, content-type, authorization");
        }
    }

    private @Nullable String allowedOrigin(@Nullable String asked) {
        if (origins.isEmpty() || origins.contains(ANY)) {
            return ANY;
        }
        return asked != null && origins.contains(asked) ? asked : null;
    }

    /**
     * Returns why the request's host name is rejected, or null. This prevents DNS rebinding: the attacking page sends
     * its own host name.
     */
    @Nullable
    String refusal(HttpServerRequest request) {
        if (hosts.isEmpty() || hosts.contains(ANY) || request.isSSL()) {
            return null;
        }
        HostAndPort authority = request.authority();
        String host = authority == null ? "" : authority.host().replaceAll("^\\[|]$", "");
        return hosts.contains(host)
                ? null
                : "The host name \"" + host + "\" is not allowed over plain HTTP.\n"
                        + "Use TLS, or add the name to --host-whitelist.\n";
    }
}
