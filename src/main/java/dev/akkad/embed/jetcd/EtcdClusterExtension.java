package dev.akkad.embed.jetcd;

import dev.akkad.embed.AkkadException;
import dev.akkad.embed.internal.FailureLog;
import java.net.URI;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * An {@link EtcdCluster} for JUnit 5. In a static field marked {@code @RegisterExtension} it lives as long as the
 * class; in an instance field, as long as one test. A test that fails prints the members' last 50 log lines.
 */
public class EtcdClusterExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback, AfterEachCallback, TestWatcher {
    private final EtcdCluster cluster;

    /** The classes and tests that have begun and not ended. */
    private final Set<ExtensionContext> users = new HashSet<>();

    /** For subclasses; see {@link Etcd#builder}. */
    protected EtcdClusterExtension(EtcdCluster cluster) {
        this.cluster = cluster;
    }

    /** One member without TLS, unless set otherwise. */
    public static Builder builder() {
        return new Builder();
    }

    /** The started cluster of this name, or null. */
    public static @Nullable EtcdCluster cluster(String clusterName) {
        return ClusterNames.find(clusterName);
    }

    /** Does not start it. */
    public EtcdCluster cluster() {
        return cluster;
    }

    /** See {@link EtcdCluster#clusterName}. */
    public String clusterName() {
        return cluster.clusterName();
    }

    /** See {@link EtcdCluster#clientEndpoints}. */
    public List<URI> clientEndpoints() {
        return cluster.clientEndpoints();
    }

    /** See {@link EtcdCluster#peerEndpoints}. */
    public List<URI> peerEndpoints() {
        return cluster.peerEndpoints();
    }

    /** See {@link EtcdCluster#restart}. */
    public void restart(long delay, TimeUnit unit) {
        try {
            cluster.restart(delay, unit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AkkadException("interrupted during a restart; the cluster is stopped", e);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        before(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        before(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        after(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        after(context);
    }

    /** Starts the cluster for its first user. */
    protected synchronized void before(ExtensionContext context) {
        if (users.isEmpty()) {
            cluster.start();
        }
        users.add(context);
    }

    /** Closes the cluster after its last user. */
    protected synchronized void after(ExtensionContext context) {
        users.remove(context);
        if (users.isEmpty()) {
            cluster.close();
        }
    }

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        FailureLog.print(context.getDisplayName(), cluster.log());
    }

    /** The settings of {@link Etcd.Builder}, where each is described. */
    public static class Builder {
        private final Etcd.Builder cluster = Etcd.builder();

        public Builder() {}

        public Builder withClusterName(String clusterName) {
            cluster.withClusterName(clusterName);
            return this;
        }

        public Builder withPrefix(@Nullable String prefix) {
            cluster.withPrefix(prefix);
            return this;
        }

        public Builder withNodes(int nodes) {
            cluster.withNodes(nodes);
            return this;
        }

        public Builder withSsl(boolean ssl) {
            cluster.withSsl(ssl);
            return this;
        }

        public Builder withDebug(boolean debug) {
            cluster.withDebug(debug);
            return this;
        }

        public Builder withAdditionalArgs(Collection<String> args) {
            cluster.withAdditionalArgs(args);
            return this;
        }

        public Builder withAdditionalArgs(String... args) {
            cluster.withAdditionalArgs(args);
            return this;
        }

        public Builder withMountDirectory(boolean mounted) {
            cluster.withMountedDataDirectory(mounted);
            return this;
        }

        public Builder withImage(String image) {
            cluster.withImage(image);
            return this;
        }

        public Builder withNetwork(Object network) {
            cluster.withNetwork(network);
            return this;
        }

        public Builder withUser(String user) {
            cluster.withUser(user);
            return this;
        }

        public EtcdClusterExtension build() {
            return new EtcdClusterExtension(cluster.build());
        }
    }
}
