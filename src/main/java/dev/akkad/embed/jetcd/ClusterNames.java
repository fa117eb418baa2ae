package dev.akkad.embed.jetcd;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The started clusters of this JVM, by name. */
final class ClusterNames {
    private static final List<EtcdCluster> STARTED = new CopyOnWriteArrayList<>();

    private static boolean isRegistered;

    private ClusterNames() {}

    /** Not a service file: that would load the resolver for every user of gRPC. */
    static synchronized void registerWithGrpc() {
        if (isRegistered) {
            return;
        }
        isRegistered = true;
        try {
            Class.forName("io.grpc.NameResolver");
            ClusterResolverProvider.register();
        } catch (ClassNotFoundException e) {
            // Without gRPC, nothing can ask for cluster://.
        } catch (LinkageError e) {
            System.getLogger("dev.akkad").log(System.Logger.Level.WARNING, "cluster:// needs a newer gRPC: " + e);
        }
    }

    static void add(EtcdCluster cluster) {
        STARTED.add(cluster);
    }

    static void remove(EtcdCluster cluster) {
        STARTED.remove(cluster);
    }

    /** @throws IllegalStateException if several have this name */
    static @Nullable EtcdCluster find(String name) {
        List<EtcdCluster> named =
                STARTED.stream().filter(each -> each.clusterName().equals(name)).toList();
        if (named.size() > 1) {
            throw new IllegalStateException(named.size() + " started clusters are named " + name);
        }
        return named.isEmpty() ? null : named.get(0);
    }
}
