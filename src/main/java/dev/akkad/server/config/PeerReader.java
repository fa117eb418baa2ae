package dev.akkad.server.config;

import dev.akkad.member.peer.remote.AddressCheck;
import dev.akkad.member.peer.remote.PeerUrls;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.Flags;
import dev.akkad.server.flags.StartupException;
import dev.akkad.store.DataDir;
import dev.akkad.store.EtcdDirectory;
import java.nio.file.Path;
import java.util.List;

/** Turns the peer and bootstrap flags into {@link PeerSettings}. */
final class PeerReader {
    private static final String DEFAULT_NAME = "default";
    private static final String ADVERTISE = "initial-advertise-peer-urls";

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
    PeerSettings read(String name, List<EtcdUrl> givenListen, List<EtcdUrl> givenAdvertise) {
        List<EtcdUrl> listen = givenListen.isEmpty() ? defaults("listen-peer-urls") : givenListen;
        List<EtcdUrl> advertise = givenAdvertise.isEmpty() ? defaults(ADVERTISE) : givenAdvertise;
        try {
            return founding(name, listen, DefaultHost.replace(advertise, listen, ADVERTISE));
        } catch (StartupException | IllegalArgumentException e) {
            if (!hasData(dataDir) || hasDiscovered) {
                throw e;
            }
            warnings.add("ignored because the member already has data: " + e.getMessage());
            return peer(listen, defaults(ADVERTISE), InitialCluster.parse(""));
        }
    }

    private PeerSettings founding(String name, List<EtcdUrl> listen, List<EtcdUrl> advertise) {
        InitialCluster cluster = initialCluster(name, advertise);
        for (EtcdUrl url : cluster.peerUrls()) {
            if (!PeerUrls.isValid(url.text())) {
                warnings.add("no member can connect to the peer URL " + url);
            }
        }
        // Peers know this member by its URLs in the initial cluster, so that spelling of an address wins.
        List<EtcdUrl> own = cluster.peerUrlsByName().getOrDefault(name, List.of());
        if (isExisting()
                && !own.isEmpty()
                && (!hasData(dataDir) || values.isSet("initial-cluster") && !values.isSet(ADVERTISE))) {
            return peer(listen, own, cluster); // as in etcd, a member joins at the URLs with which it was added
        }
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
        return new PeerSettings(
                listen,
                advertise,
                cluster,
                isExisting(),
                values.text(values.text("discovery-endpoints").isEmpty() ? "initial-cluster-token" : "discovery-token"),
                new AddressCheck.Settings(
                        !values.bool("peer-skip-client-san-verification"), EtcdUrl.texts(cluster.peerUrls())));
    }

    static boolean hasData(Path dataDir) {
        return DataDir.isFounded(dataDir) || EtcdDirectory.isThere(dataDir);
    }

    private boolean isExisting() {
        return values.text("initial-cluster-state").equals("existing");
    }

    private InitialCluster initialCluster(String name, List<EtcdUrl> advertise) {
        ClusterDiscovery discovery = new ClusterDiscovery(values, service, name, advertise);
        if (discovery.isAskedFor()) {
            hasDiscovered = !(hasData(dataDir) && DataDir.hasLog(dataDir));
            return InitialCluster.parse(hasDiscovered ? discovery.members() : "");
        }
        boolean onlyNamed = !values.isSet("initial-cluster") && !name.equals(DEFAULT_NAME);
        return InitialCluster.parse(onlyNamed ? discovery.self() : values.text("initial-cluster"));
    }

    private static List<EtcdUrl> defaults(String flag) {
        return EtcdUrl.parseList(Flags.named(flag).fallback());
    }
}
