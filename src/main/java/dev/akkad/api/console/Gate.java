package dev.akkad.api.console;

import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.OriginRule;
import dev.akkad.base.net.http.RequestHead;
import dev.akkad.base.tls.TlsContext;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps other sites out, and has the browser enforce that nothing on the page runs or leaves. */
public final class Gate {
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";

    private final OriginRule origins;

    /** @param hosts the names of {@code --host-whitelist} */
    public Gate(Collection<String> hosts) {
        this.origins = new OriginRule(List.of(), hosts, TlsContext::isOwnName);
    }

    /** Answers a request that may not pass. */
    public boolean admits(HttpExchange exchange) {
        exchange.setHeader("Content-Security-Policy", POLICY)
                .setHeader("X-Content-Type-Options", "nosniff")
                .setHeader("Referrer-Policy", "no-referrer");
        String refusal = refusal(exchange.head());
        if (refusal != null) {
            exchange.setHeader("Content-Type", "text/plain; charset=utf-8").respond(Exchange.FORBIDDEN, refusal + "\n");
        }
        return refusal == null;
    }

    private @Nullable String refusal(RequestHead request) {
        if (!origins.isOwnHost(request)) {
            return "This host name is not allowed. Use localhost or an address, or add the name to --host-whitelist.";
        }
        String site = request.header("Sec-Fetch-Site");
        // A link may lead here from anywhere: the document holds no data, and the other site cannot read it.
        boolean isLink =
                request.is("GET") && "/".equals(request.path()) && "navigate".equals(request.header("Sec-Fetch-Mode"));
        // Over plain HTTP beyond this machine, a browser names only the origin.
        boolean isOwnPage = site == null ? origins.admits(request) : site.equals("same-origin") || site.equals("none");
        return isOwnPage || isLink ? null : "Requests from other sites are refused.";
    }
}
