package dev.akkad.server.config;

import dev.akkad.member.peer.remote.AddressCheck;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.Flags;
import dev.akkad.server.flags.StartupException;
import java.util.List;

/**
 * Settings for peer traffic and bootstrapping.
 *
 * @param listenUrls where the peer port listens
 * @param advertiseUrls as written in the initial cluster; the first names the member in the Akka Cluster
 * @param initialCluster the founding members, including this one; when joining, the members to ask
 * @param existing whether a member without data joins a running cluster instead of forming one
 * @param token hashed into the ids of a new cluster
 * @param addressCheck of peers that connect with a certificate
 */
public record PeerSettings(
        List<EtcdUrl> listenUrls,
        List<EtcdUrl> advertiseUrls,
        InitialCluster initialCluster,
        boolean existing,
        String token,
        AddressCheck.Settings addressCheck) {
    public PeerSettings {
        listenUrls = List.copyOf(listenUrls);
        advertiseUrls = List.copyOf(advertiseUrls);
    }

    /** Whether the advertised peer URL differs from the default, and so was chosen by the operator. */
    public boolean isAddressNamed() {
        return !advertiseUrls.equals(
                EtcdUrl.parseList(Flags.named("initial-advertise-peer-urls").fallback()));
    }

    /** The ids of the cluster and its first members, if it is formed now. */
    public ClusterIds ids() {
        return ClusterIds.of(initialCluster, token);
    }

    /**
     * What etcd checks only when there is no data yet: the initial cluster must hold this member at its own address.
     *
     * @throws StartupException with etcd's text
     */
    public void verifyBootstrap(String name) {
        List<EtcdUrl> own = initialCluster.peerUrlsByName().get(name);
        if (initialCluster.peerUrlsByName().isEmpty()) {
            throw StartupException.settings("initial cluster unset and no discovery URL found");
        }
        if (own == null) {
            throw StartupException.settings(
                    "couldn't find local name \"" + name + "\" in the initial cluster configuration");
        }
        long distinct = initialCluster.peerUrls().stream().distinct().count();
        if (distinct < initialCluster.peerUrls().size()) {
            throw StartupException.settings("initial cluster " + initialCluster.text() + " has duplicate url");
        }
        // Not a settings error: they may be the same once a name resolves.
        String advertised = String.join(",", EtcdUrl.texts(advertiseUrls));
        List<String> unadvertised = own.stream()
                .filter(url -> !advertiseUrls.contains(url))
                .map(url -> name + "=" + url)
                .toList();
        if (!unadvertised.isEmpty()) {
            throw StartupException.refused("--initial-cluster has " + String.join(",", unadvertised)
                    + " but missing from --initial-advertise-peer-urls=" + advertised);
        }
        List<EtcdUrl> unlisted =
                advertiseUrls.stream().filter(url -> !own.contains(url)).toList();
        if (!unlisted.isEmpty()) {
            throw StartupException.refused(
                    "--initial-advertise-peer-urls has " + String.join(",", EtcdUrl.texts(unlisted))
                            + " but missing from --initial-cluster=" + initialCluster.text());
        }
    }
}
