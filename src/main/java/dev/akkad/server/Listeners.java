package dev.akkad.server;

import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.ListenAddress.Option;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.server.config.ClientSettings;
import dev.akkad.server.config.FrontUrl;
import dev.akkad.server.flags.EtcdUrl;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Maps listen URLs to sockets; {@code http} and {@code https} on the same address share one. */
final class Listeners {
    private Listeners() {}

    static List<ListenAddress> forClients(ClientSettings client, @Nullable TlsContext tls) {
        List<ListenAddress> addresses = new ArrayList<>();
        if (client.httpUrls().isEmpty()) {
            addresses.addAll(of(client, client.listenUrls(), tls));
        } else {
            addresses.addAll(of(client, client.listenUrls(), tls, Option.NO_HTTP));
            addresses.addAll(of(client, client.httpUrls(), tls, Option.NO_GRPC));
        }
        for (FrontUrl front : client.fronts()) {
            EtcdUrl url = front.listen();
            addresses.add(new ListenAddress(
                    url.host(),
                    url.port(),
                    url.isTls() ? tls : null,
                    Set.of(),
                    front.upstream().text()));
        }
        return addresses;
    }

    static List<ListenAddress> forMetrics(ClientSettings client, @Nullable TlsContext tls) {
        return of(client, client.metricsUrls(), tls);
    }

    static Collection<List<EtcdUrl>> bySocket(List<EtcdUrl> urls) {
        Function<EtcdUrl, String> socket = url -> url.isUnix() || url.port() != 0 ? url.address() : url.text();
        return urls.stream()
                .collect(Collectors.groupingBy(socket, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static List<ListenAddress> of(
            ClientSettings client, List<EtcdUrl> urls, @Nullable TlsContext tls, Option... traffic) {
        List<ListenAddress> addresses = new ArrayList<>();
        for (List<EtcdUrl> same : bySocket(urls)) {
            Set<Option> options = new HashSet<>(List.of(traffic));
            boolean isTls = same.stream().anyMatch(EtcdUrl::isTls);
            if (isTls && !same.stream().allMatch(EtcdUrl::isTls)) {
                options.add(Option.ALSO_PLAIN);
            }
            if (client.reusePort()) {
                options.add(Option.SHARED);
            }
            EtcdUrl url = same.get(0);
            addresses.add(new ListenAddress(
                    url.host(), url.isUnix() ? ListenAddress.UNIX : url.port(), isTls ? tls : null, options));
        }
        return addresses;
    }
}
