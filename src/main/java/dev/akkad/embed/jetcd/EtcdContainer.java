package dev.akkad.embed.jetcd;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.UUID;

/** One member of an {@link EtcdCluster}. It is no container, and lacks the other methods of Testcontainers. */
public final class EtcdContainer {
    private final EtcdCluster cluster;
    private final int place;
    private final String node;
    private final URI peerEndpoint = URI.create("http://" + UUID.randomUUID() + ".invalid:2380");

    EtcdContainer(EtcdCluster cluster, int place, String node) {
        this.cluster = cluster;
        this.place = place;
        this.node = node;
    }

    /** The member's name. */
    public String node() {
        return node;
    }

    /** Known once the cluster has started. */
    public URI clientEndpoint() {
        return cluster.clientEndpoints().get(place);
    }

    /** Host and port of {@link #clientEndpoint}. */
    public InetSocketAddress getClientAddress() {
        URI endpoint = clientEndpoint();
        return new InetSocketAddress(endpoint.getHost(), endpoint.getPort());
    }

    /** A unique URL for {@code addMember}. Nothing listens there, because embedded members call each other directly. */
    public URI peerEndpoint() {
        return peerEndpoint;
    }

    /** Starts the member if it is stopped, or the whole cluster if that has not started. */
    public void start() {
        cluster.start(place);
    }

    /** Kills the member. */
    public void stop() {
        cluster.stop(place);
    }

    /** Whether it was started and not stopped; faults given through {@link EtcdCluster#akkad} do not count. */
    public boolean isRunning() {
        return cluster.isRunning(place);
    }
}
