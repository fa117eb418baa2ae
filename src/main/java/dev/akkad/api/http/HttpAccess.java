package dev.akkad.api.http;

import dev.akkad.api.call.ApiSettings;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.OriginRule;
import dev.akkad.base.net.http.RequestHead;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Protection against foreign web pages: the allowed CORS origins and host names. */
final class HttpAccess {
    static final int FORBIDDEN = 403;
    static final int MISDIRECTED = 421;
    static final String FOREIGN_ORIGIN = """
            This Origin is refused, because it may be a foreign web page.
            If you trust it, add it to --cors.
            """;
    private static final String ANY = "*";

    private final OriginRule origins;
    private final Set<String> hosts;

    HttpAccess(ApiSettings.Http http) {
        origins = http.origins();
        hosts = http.hosts();
    }

    boolean admitsOrigin(RequestHead request) {
        return origins.admits(request);
    }

    /** Adds the CORS headers if the request's origin is listed. */
    void allowOrigin(HttpExchange exchange) {
        String origin = origins.sharedWith(exchange.head());
        if (origin != null) {
            exchange.setHeader("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE")
                    .setHeader("Access-Control-Allow-Origin", origin)
                    .setHeader("Access-Control-Allow-Headers", "accept, content-type, authorization");
        }
    }

    /**
     * Returns why the request's host name is rejected, or null. This prevents DNS rebinding: the attacking page sends
     * its own host name.
     */
    @Nullable
    String refusal(RequestHead request) {
        if (hosts.isEmpty() || hosts.contains(ANY) || request.tls() != null) {
            return null;
        }
        String host = request.host().replaceAll("^\\[|]$", "");
        return hosts.contains(host)
                ? null
                : "The host name \"" + host + "\" is not allowed over plain HTTP.\n"
                        + "Use TLS, or add the name to --host-whitelist.\n";
    }
}
