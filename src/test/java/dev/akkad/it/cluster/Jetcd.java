package dev.akkad.it.cluster;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseTimeToLiveResponse;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Shorthands for jetcd. */
public final class Jetcd {
    private static final long PATIENCE_SECONDS = 30;

    private Jetcd() {}

    /** A client of one member only. */
    public static Client client(TestCluster cluster, int index) {
        return Client.builder().endpoints(cluster.member(index).clientUrl()).build();
    }

    /** A client of all members. */
    public static Client client(TestCluster cluster) {
        return Client.builder()
                .endpoints(
                        cluster.members().stream().map(ClusterMember::clientUrl).toArray(String[]::new))
                .build();
    }

    public static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }

    public static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    public static long lease(Client client, long ttlSeconds) {
        return await(client.getLeaseClient().grant(ttlSeconds)).getID();
    }

    public static LeaseTimeToLiveResponse ttl(Client client, long lease) {
        return await(client.getLeaseClient()
                .timeToLive(lease, LeaseOption.builder().withAttachedKeys().build()));
    }

    public static long count(Client client, String prefix) {
        GetOption option =
                GetOption.builder().isPrefix(true).withCountOnly(true).build();
        return await(client.getKVClient().get(bytes(prefix), option)).getCount();
    }
}
