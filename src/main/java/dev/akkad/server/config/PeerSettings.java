package dev.akkad.server.config;

import java.util.List;

/**
 * Settings for peer traffic and bootstrapping.
 *
 * @param listenUrl bind address of the peer port
 * @param advertiseUrl canonical address, as written in the initial cluster
 * @param initialCluster the founding members, including this one; when joining, the members to ask
 * @param existing whether a member without data joins a running cluster instead of forming one
 * @param token hashed into the ids of a new cluster
 */
public record PeerSettings(
        EtcdUrl listenUrl, EtcdUrl advertiseUrl, InitialCluster initialCluster, boolean existing, String token) {

    /** Whether the advertised peer URL differs from the default, and so was chosen by the operator. */
    public boolean isAddressNamed() {
        return !List.of(advertiseUrl)
                .equals(EtcdUrl.parseList(
                        Flags.named("initial-advertise-peer-urls").fallback()));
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
        if (!own.equals(List.of(advertiseUrl))) { // they may be the same once a name resolves
            throw StartupException.refused("--initial-cluster has "
                    + name + "=" + own.get(0).text() + " but missing from --initial-advertise-peer-urls="
                    + advertiseUrl.text());
        }
    }
}
