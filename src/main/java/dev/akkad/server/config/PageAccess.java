package dev.akkad.server.config;

import dev.akkad.server.flags.EtcdUrl;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the page may show data: only if a client URL admits everybody whom the page's URL admits. */
public final class PageAccess {
    /** What a listener demands before users and roles come into play. */
    private enum Demand {
        SOCKET("is a unix socket", "serve clients on a TCP address too"),
        LOOPBACK("listens on loopback only", "put --listen-page-url on loopback and reach it through a tunnel"),
        ADDRESS("listens on one address only", "put --listen-page-url on that address or on loopback"),
        CERTIFICATE(
                "demands a certificate", "set an https --listen-page-url and give the browser a client certificate");

        private final String reason;
        private final String remedy;

        Demand(String reason, String remedy) {
            this.reason = reason;
            this.remedy = remedy;
        }
    }

    private PageAccess() {}

    /** Why the page shows no data, and how to see them; empty if it may show them, or if there is no page. */
    public static Optional<String> restriction(ServerSettings settings) {
        ClientSettings client = settings.client();
        EtcdUrl page = client.pageUrl();
        if (page == null) {
            return Optional.empty();
        }
        TransportSecurity.Side tls = settings.security().client();
        boolean asksForCertificate = tls != null && tls.settings().asksForCertificate();

        List<Demand> unmet = Stream.concat(
                        client.listenUrls().stream(),
                        client.jsonGateway() ? client.httpUrls().stream() : Stream.empty())
                .map(url -> unmet(url, page, asksForCertificate))
                // The advice is for the URL that is easiest to match, and a page cannot be a socket.
                .min(Comparator.<List<Demand>, Boolean>comparing(each -> each.contains(Demand.SOCKET))
                        .thenComparing(List::size))
                .orElse(List.of(Demand.SOCKET));
        return unmet.isEmpty() ? Optional.empty() : Optional.of(text(unmet));
    }

    private static List<Demand> unmet(EtcdUrl url, EtcdUrl page, boolean asksForCertificate) {
        return Stream.of(Demand.values())
                .filter(demand -> switch (demand) {
                    case SOCKET -> url.isUnix();
                    case LOOPBACK -> url.isLoopback() && !page.isLoopback();
                    case ADDRESS ->
                        isOneAddress(url) && !page.isLoopback() && !page.host().equals(url.host());
                    case CERTIFICATE -> url.isTls() && asksForCertificate && !page.isTls();
                })
                .toList();
    }

    private static boolean isOneAddress(EtcdUrl url) {
        return !url.isUnix() && !url.isLoopback() && !url.isWildcard();
    }

    private static String text(List<Demand> unmet) {
        return "No keys, values, watches or leases are shown and no login is accepted here, because the client port "
                + String.join(" and ", unmet.stream().map(each -> each.reason).toList())
                + ", unlike this page. Use akkadctl, or "
                + String.join(", and ", unmet.stream().map(each -> each.remedy).toList())
                + ".";
    }
}
