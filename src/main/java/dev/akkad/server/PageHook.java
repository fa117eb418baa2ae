package dev.akkad.server;

import dev.akkad.member.node.Inspection;
import dev.akkad.page.LabRelay;
import dev.akkad.page.PageServer;
import dev.akkad.server.config.EtcdUrl;
import dev.akkad.server.config.PageAccess;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.tls.TlsContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's only link to the page. Without {@code --listen-page-url} it loads no class of it. */
final class PageHook {
    private static final Logger LOG = LoggerFactory.getLogger(PageHook.class);

    private PageHook() {}

    /** For the member's status. */
    static List<String> notices(ServerSettings settings) {
        EtcdUrl url = settings.client().pageUrl();
        return url == null || url.isTls() || url.isLoopback()
                ? List.of()
                : List.of("page: " + url + " is served without TLS beyond this machine");
    }

    /**
     * A page that cannot listen is a warning: the member must serve all the same.
     *
     * @return what closes it
     */
    static Runnable start(ServerSettings settings, Inspection member, @Nullable TlsContext tls, LabHook lab) {
        EtcdUrl url = settings.client().pageUrl();
        if (url == null) {
            return () -> {};
        }
        notices(settings).forEach(LOG::warn);
        Optional<String> restriction = PageAccess.restriction(settings);
        restriction.ifPresent(text -> LOG.warn("page: {}: {}", url, text));
        LabHook.Api api = lab.api();
        PageServer page = PageServer.start(
                member,
                new PageServer.Settings(
                        url.host(),
                        url.port(),
                        url.isTls() ? tls : null,
                        settings.client().hostWhitelist(),
                        restriction.orElse(null),
                        api == null ? null : relay(api)));
        var unused = page.port().whenComplete((port, failure) -> {
            if (failure == null) {
                member.reports().pageUrl(reachable(settings, url, port).text());
                LOG.atInfo()
                        .addKeyValue("url", new EtcdUrl(url.scheme(), url.host(), port))
                        .log("serving the page");
            } else {
                LOG.warn("cannot serve the page at {}: {}; clients are served all the same", url, failure.getMessage());
                page.close();
            }
        });
        return page::close;
    }

    private static LabRelay relay(LabHook.Api api) {
        return (method, path, body) -> {
            Map.Entry<Integer, String> answer = api.answer(method, path, body);
            return new LabRelay.Answer(answer.getKey(), answer.getValue());
        };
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
