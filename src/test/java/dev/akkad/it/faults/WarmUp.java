package dev.akkad.it.faults;

import dev.akkad.Eventually;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs members with the launcher's own compiler options, and tells when the optimizing compiler has reached them. */
record WarmUp(TestCluster cluster) {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** A compilation at tier 4 in each package on the path of a request. */
    private static final List<Pattern> OPTIMIZED = Stream.of(
                    "api", "member.client.pending", "member.consensus", "raft", "machine.mvcc")
            .map(name -> Pattern.compile(" 4 +" + Pattern.quote("dev.akkad." + name + ".")))
            .toList();

    /** Call it before the members start. */
    static WarmUp of(TestCluster cluster) {
        for (ClusterMember member : cluster.members()) {
            member.environment("AKKAD_JAVA_OPTS", "-Xmx256m -Xlog:jit+compilation=debug:file=" + log(member) + ":none");
        }
        return new WarmUp(cluster);
    }

    /** Returns when all members are warm, for which they need a load. */
    void await() {
        for (ClusterMember member : cluster.members()) {
            Eventually.holds(member.name() + " is warm", LIMIT, () -> {
                Eventually.pass(Duration.ofSeconds(1)); // the log has a megabyte
                return isWarm(member);
            });
        }
    }

    private static boolean isWarm(ClusterMember member) {
        try {
            String compiled = Files.readString(log(member));
            return OPTIMIZED.stream()
                    .allMatch(method -> method.matcher(compiled).find());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path log(ClusterMember member) {
        return member.dataDirectory().resolveSibling(member.name() + ".compiled");
    }
}
