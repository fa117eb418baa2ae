package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Gives a {@link TestCluster} a witness, and follows its state in the logs, which need no certificate. */
public final class PairStates {
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private PairStates() {}

    /** Creates the directory {@code witness} beside the members' data. */
    public static String witnessFlag(TestCluster cluster) throws IOException {
        Files.createDirectories(cluster.directory().resolve("witness"));
        return "--witness-file=" + Files.writeString(cluster.directory().resolve("witness.yml"), "target: witness\n");
    }

    public static void awaitHealthy(TestCluster cluster) {
        cluster.members().forEach(member -> awaitState(member, "healthy"));
    }

    /** @param state the beginning of a {@code PairStatus.summary} */
    public static void awaitState(ClusterMember member, String state) {
        await(
                member,
                state,
                () -> member.log()
                        .lines()
                        .filter(line -> line.contains("the pair's status has changed"))
                        .reduce("", (older, newer) -> newer)
                        .contains("\"status\":\"" + state));
    }

    public static void awaitLog(ClusterMember member, String text) {
        await(member, text, () -> member.log().contains(text));
    }

    private static void await(ClusterMember member, String text, BooleanSupplier condition) {
        Eventually.holds(member.name() + " logs " + text, LIMIT, () -> {
            boolean wasAlive = member.isAlive();
            boolean holds = condition.getAsBoolean();
            assertThat(holds || wasAlive).as(member::lastLines).isTrue();
            return holds;
        });
    }
}
