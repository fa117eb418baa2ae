package dev.akkad.it.cluster;

import dev.akkad.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Changes of a cluster's membership with etcdctl, as an operator makes them. */
public final class Changes {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Transient errors, which an operator would retry. */
    private static final List<String> PASSING = List.of(
            "etcdserver: unhealthy cluster",
            "etcdserver: request timed out",
            "etcdserver: can only promote a learner member which is in sync with leader",
            "context deadline exceeded");

    private final TestCluster cluster;

    public Changes(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds a member through {@code index} and starts it as etcdctl says; returns its process, which is ready. */
    public ClusterMember add(int index, String... flags) {
        ClusterMember member = begin(index, flags);
        member.awaitReady();
        return member;
    }

    /** The same without waiting until it is ready. */
    public ClusterMember begin(int index, String... flags) {
        return begin(cluster.enlarge(), index, flags);
    }

    /** The same for a member that {@link TestCluster#enlarge} returned. */
    public ClusterMember begin(ClusterMember member, int index, String... flags) {
        String[] command = new String[4 + flags.length];
        command[0] = "member";
        command[1] = "add";
        command[2] = member.name();
        command[3] = "--peer-urls=" + member.peerUrl();
        System.arraycopy(flags, 0, command, 4, flags.length);
        String added = insist(index, command);
        if (cluster.isInThisJvm()) {
            // It asks its peers at once, and exits if the first to answer has not applied the change.
            cluster.awaitAppliedByAll(index);
        }
        member.start(initialCluster(added));
        return member;
    }

    public void remove(int index, ClusterMember member) {
        insist(index, "member", "remove", id(index, member.name()));
    }

    /** {@code ETCD_INITIAL_CLUSTER} as etcdctl prints it. */
    public static String initialCluster(String output) {
        return output.lines()
                .filter(line -> line.startsWith("ETCD_INITIAL_CLUSTER="))
                .map(line -> line.substring(line.indexOf('"') + 1, line.length() - 1))
                .findFirst()
                .orElseThrow(() -> new AssertionError(output));
    }

    /** The id of the member with a name, or with an address, in hexadecimal. */
    public String id(int index, String nameOrUrl) {
        return find(index, nameOrUrl).orElseThrow(() -> new AssertionError("no member " + nameOrUrl));
    }

    public Optional<String> find(int index, String nameOrUrl) {
        return list(index).stream()
                .filter(line -> List.of(line.split(", ", -1)).contains(nameOrUrl))
                .map(line -> line.substring(0, line.indexOf(',')))
                .findFirst();
    }

    public List<String> list(int index) {
        return cluster.etcdctl(index).run("member", "list").lines();
    }

    /** Retries until it succeeds, as an operator would. */
    public String insist(int index, String... command) {
        return Eventually.find(String.join(" ", command), LIMIT, () -> {
            Shell.Result result = cluster.etcdctl(index).run(command);
            boolean passes = result.exit() != 0 && PASSING.stream().anyMatch(result.stderr()::contains);
            return passes ? Optional.empty() : Optional.of(result.ok());
        });
    }
}
