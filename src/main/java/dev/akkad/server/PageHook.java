package dev.akkad.server;

import dev.akkad.api.call.Oversight;
import dev.akkad.api.console.PageServer;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.server.config.PageAccess;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's only link to the page. Without {@code --listen-page-url} it loads no class of it. */
final class PageHook {
    private static final Logger LOG = LoggerFactory.getLogger(PageHook.class);

    /** @param url completes with where it listens; empty if there is no page, or it cannot listen */
    record Page(CompletionStage<Optional<EtcdUrl>> url, Runnable close) {}

    private PageHook() {}

    /** A page that cannot listen is a warning: the member must serve all the same. */
    static Page start(
            ServerSettings settings, Inspection member, @Nullable TlsContext tls, LabHook lab, Oversight oversight) {
        EtcdUrl url = settings.client().pageUrl();
        if (url == null) {
            return new Page(CompletableFuture.completedStage(Optional.empty()), () -> {});
        }
        if (!url.isTls() && !url.isLoopback()) {
            LOG.warn("page: {} is served without TLS beyond this machine", url);
        }
        Optional<String> restriction = PageAccess.restriction(settings);
        restriction.ifPresent(text -> LOG.warn("page: {}: {}", url, text));
        PageServer page = PageServer.start(
                member,
                new PageServer.Settings(
                        url.host(),
                        url.port(),
                        url.isTls() ? tls : null,
                        settings.client().hostWhitelist(),
                        restriction.orElse(null),
                        lab.api(),
                        oversight));
        CompletionStage<Optional<EtcdUrl>> served = page.port().handle((port, failure) -> {
            if (failure != null) {
                LOG.warn("cannot serve the page at {}: {}; clients are served all the same", url, failure.getMessage());
                page.close();
                return Optional.empty();
            }
            EtcdUrl bound = new EtcdUrl(url.scheme(), url.host(), port);
            member.reports().pageUrl(reachable(settings, url, port).text());
            LOG.atInfo().addKeyValue("url", bound).log("serving the page");
            return Optional.of(bound);
        });
        return new Page(served, page::close);
    }

    /** For links on the other members' pages. */
    private static EtcdUrl reachable(ServerSettings settings, EtcdUrl url, int port) {
        boolean isAnyAddress = Set.of("", "0.0.0.0", "::").contains(url.host());
        List<EtcdUrl> advertised = settings.client().advertiseUrls();
        return new EtcdUrl(
                url.scheme(),
                isAnyAddress && !advertised.isEmpty() ? advertised.get(0).host() : url.host(),
                port);
    }
}
