package dev.akkad.embed.jetcd;

import dev.akkad.embed.AkkadCluster;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Builds an {@link EtcdCluster} without JUnit. */
public final class Etcd {
    private Etcd() {}

    /** One member without TLS, unless set otherwise. */
    public static Builder builder() {
        return new Builder();
    }

    /** The settings of a cluster. Those that only Docker can apply log a warning. */
    public static class Builder {
        private @Nullable String clusterName;
        private String prefix = "";
        private int nodes = 1;
        private boolean hasTls;
        private boolean isDebugging;
        private boolean keepsData = true;
        private List<String> arguments = List.of();

        /** See {@link Etcd#builder}. */
        public Builder() {}

        /** The name in {@code cluster://NAME}; by default a random one. */
        public Builder withClusterName(String clusterName) {
            this.clusterName = clusterName;
            return this;
        }

        /** Precedes the members' names, which are {@code etcd0}, {@code etcd1}, and so on. */
        public Builder withPrefix(@Nullable String prefix) {
            this.prefix = Objects.requireNonNullElse(prefix, "");
            return this;
        }

        /** 1 to 7 members. */
        public Builder withNodes(int nodes) {
            this.nodes = nodes;
            return this;
        }

        /**
         * Each member serves TLS with {@code ssl/cert/NAME.pem} and {@code ssl/cert/NAME-key.pem} from the class path.
         * Flags may refer to them as {@code /etc/ssl/etcd/server.pem} and {@code /etc/ssl/etcd/server-key.pem}.
         */
        public Builder withSsl(boolean ssl) {
            this.hasTls = ssl;
            return this;
        }

        /** Sets {@code --log-level=debug}. */
        public Builder withDebug(boolean debug) {
            this.isDebugging = debug;
            return this;
        }

        /** Replaces earlier flags; otherwise as {@link AkkadCluster.Builder#withAdditionalArgs(Collection)}. */
        public Builder withAdditionalArgs(Collection<String> args) {
            this.arguments = List.copyOf(args);
            return this;
        }

        /** See {@link #withAdditionalArgs(Collection)}. */
        public Builder withAdditionalArgs(String... args) {
            return withAdditionalArgs(List.of(args));
        }

        /** Whether data and ports survive a stop of all members, as by default. The data is in memory either way. */
        public Builder withMountedDataDirectory(boolean mounted) {
            this.keepsData = mounted;
            return this;
        }

        /** No effect: the members behave as etcd 3.7. */
        public Builder withImage(String image) {
            return ignoring("withImage(" + image + ")", "the members behave as etcd 3.7");
        }

        /** No effect: the members listen on {@code 127.0.0.1}, where containers do not reach them. */
        public Builder withNetwork(Object network) {
            return ignoring("withNetwork", "the members listen on 127.0.0.1");
        }

        /** No effect: the members run in this JVM. */
        public Builder withUser(String user) {
            return ignoring("withUser(" + user + ")", "the members run in this JVM");
        }

        private Builder ignoring(String call, String fact) {
            System.getLogger("dev.akkad")
                    .log(System.Logger.Level.WARNING, call + " has no effect without Docker: " + fact);
            return this;
        }

        /** A cluster that has not started. */
        public EtcdCluster build() {
            String name = clusterName == null ? UUID.randomUUID().toString() : clusterName;
            AkkadCluster.Builder akkad = AkkadCluster.builder()
                    .withNodes(nodes)
                    .withAdditionalArgs(
                            "--initial-cluster-token=" + name, "--log-level=" + (isDebugging ? "debug" : "info"));
            List<String> names = IntStream.range(0, nodes)
                    .mapToObj(place -> prefix + "etcd" + place)
                    .toList();
            List<String> flags = arguments;
            akkad.withMemberNames(names::get)
                    .withMemberArgs(
                            hasTls ? place -> ClassPathCertificate.addTo(flags, names.get(place)) : place -> flags);
            return new EtcdCluster(name, names, akkad, keepsData);
        }
    }
}
