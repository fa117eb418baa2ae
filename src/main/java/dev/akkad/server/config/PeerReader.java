package dev.akkad.server.config;

import dev.akkad.member.remote.AddressCheck;
import dev.akkad.member.remote.PeerAddress;
import dev.akkad.store.DataDir;
import dev.akkad.store.EtcdDirectory;
import java.nio.file.Path;
import java.util.List;

/** Turns the peer and bootstrap flags into {@link PeerSettings}. */
final class PeerReader {
    private static final String DEFAULT_NAME = "default";

    private final FlagValues values;
    private final Path dataDir;
    private final DiscoveryService service;
    private final List<String> warnings;
    private boolean hasDiscovered;

    PeerReader(FlagValues values, Path dataDir, DiscoveryService service, List<String> warnings) {
        this.values = values;
        this.dataDir = dataDir;
        this.service = service;
        this.warnings = warnings;
    }

    /** As in etcd, errors in the bootstrap flags are ignored once the member has data. */
    PeerSettings read(String name, List<EtcdUrl> listen, List<EtcdUrl> advertise) {
        if (listen.isEmpty()) {
            throw StartupException.settings("--listen-peer-urls is empty");
        }
        listen.stream().filter(url -> !url.isUnix()).forEach(url -> PeerAddress.ofUrl(url.text()));
        requireOneScheme(listen.get(0), listen);
        try {
            return founding(name, listen, DefaultHost.replace(advertise, listen, "initial-advertise-peer-urls"));
        } catch (StartupException | IllegalArgumentException e) {
            if (!hasData() || hasDiscovered) {
                throw e;
            }
            warnings.add("ignored because the member already has data: " + e.getMessage());
            List<EtcdUrl> defaults =
                    EtcdUrl.parseList(Flags.named("initial-advertise-peer-urls").fallback());
            return peer(listen, defaults, InitialCluster.parse(""));
        }
    }

    private PeerSettings founding(String name, List<EtcdUrl> listen, List<EtcdUrl> advertise) {
        requirePeerUrls("--initial-advertise-peer-urls", advertise);
        InitialCluster cluster = initialCluster(name, advertise);
        cluster.peerUrlsByName().forEach((member, urls) -> requirePeerUrls("--initial-cluster " + member, urls));
        requireOneScheme(listen.get(0), advertise);
        requireOneScheme(listen.get(0), cluster.peerUrls());
        // Peers know this member by its URLs in the initial cluster, so that spelling of an address wins.
        List<EtcdUrl> own = cluster.peerUrlsByName().getOrDefault(name, List.of());
        List<EtcdUrl> spelled = advertise.stream()
                .map(url -> own.contains(url)
                        ? url
                        : own.stream()
                                .filter(other -> DefaultHost.isSame(other, url))
                                .findFirst()
                                .orElse(url))
                .sorted()
                .toList();
        return peer(listen, spelled, cluster);
    }

    private PeerSettings peer(List<EtcdUrl> listen, List<EtcdUrl> advertise, InitialCluster cluster) {
        String skip = "peer-skip-client-san-verification";
        AddressCheck unlessSkipped = values.isSet(skip) ? AddressCheck.REFUSE : AddressCheck.LOG;
        return new PeerSettings(
                listen,
                advertise,
                cluster,
                isExisting(),
                values.text(values.text("discovery-endpoints").isEmpty() ? "initial-cluster-token" : "discovery-token"),
                values.bool(skip) ? AddressCheck.SKIP : unlessSkipped);
    }

    private boolean hasData() {
        return DataDir.isFounded(dataDir) || EtcdDirectory.isThere(dataDir);
    }

    private boolean isExisting() {
        return values.text("initial-cluster-state").equals("existing");
    }

    /** Akka remoting uses TLS with all peers or with none. */
    private static void requireOneScheme(EtcdUrl listenUrl, List<EtcdUrl> urls) {
        for (EtcdUrl url : urls) {
            if (url.isTls() != listenUrl.isTls()) {
                throw StartupException.settings("peer URLs " + listenUrl + " and " + url
                        + ": http and https between members of one cluster are not supported");
            }
        }
    }

    private InitialCluster initialCluster(String name, List<EtcdUrl> advertise) {
        ClusterDiscovery discovery = new ClusterDiscovery(values, service, name, advertise);
        if (discovery.isAskedFor()) {
            hasDiscovered = !(hasData() && DataDir.hasLog(dataDir));
            return InitialCluster.parse(hasDiscovered ? discovery.members() : "");
        }
        boolean onlyNamed = !values.isSet("initial-cluster") && !name.equals(DEFAULT_NAME);
        return InitialCluster.parse(onlyNamed ? discovery.self() : values.text("initial-cluster"));
    }

    /** Requires a TCP URL among them, because the Akka Cluster identifies a node by host and port. */
    private static void requirePeerUrls(String where, List<EtcdUrl> urls) {
        if (urls.stream().allMatch(EtcdUrl::isUnix)) {
            throw StartupException.settings(where + "=" + String.join(",", EtcdUrl.texts(urls))
                    + ": a member needs at least one http or https peer URL");
        }
        urls.stream().filter(url -> !url.isUnix()).forEach(url -> PeerAddress.ofUrl(url.text()));
    }
}
