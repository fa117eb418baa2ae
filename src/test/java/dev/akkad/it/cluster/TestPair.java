package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.sim.check.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Two processes with a witness, and a lab each. */
public record TestPair(Labs labs) {
    public static final Duration LIMIT = Duration.ofMinutes(2);

    /** All waits of a pair are multiples of it. */
    public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(Long.getLong("akkad.pair.electionMillis", 500));

    /** A pair that is not started yet. */
    public static TestPair create(Path witnessFile) {
        Labs labs = Labs.create(
                2,
                "--witness-file=" + witnessFile,
                "--election-timeout=" + ELECTION_TIMEOUT.toMillis(),
                "--heartbeat-interval=" + ELECTION_TIMEOUT.toMillis() / 10);
        labs.cluster().members().forEach(member -> member.environment("NO_PROXY", "*"));
        return new TestPair(labs);
    }

    /** Creates the directory, and returns a witness file that names it. */
    public static Path witnessIn(Path directory) throws IOException {
        return Files.writeString(Path.of(directory + ".yml"), "target: " + Files.createDirectory(directory));
    }

    public TestCluster cluster() {
        return labs.cluster();
    }

    public ClusterMember member(int index) {
        return cluster().member(index);
    }

    /** Starts the members that do not run, and waits until either may fail. */
    public TestPair healthy() {
        cluster().startAll();
        Eventually.holds("the pair is healthy", LIMIT, this::isHealthy);
        return this;
    }

    public boolean isHealthy() {
        return says(0, "healthy") && says(1, "healthy");
    }

    /** @param status the beginning of the status in the log, which is cheaper to poll than the metrics */
    public void await(int index, String status) {
        Eventually.holds(member(index).name() + " says " + status, LIMIT, () -> says(index, status));
    }

    private boolean says(int index, String status) {
        assertThat(member(index).isAlive()).as(() -> member(index).lastLines()).isTrue();
        String log = member(index).log();
        String change = "the pair's status has changed\",\"status\":\"";
        return log.startsWith(change + status, log.lastIndexOf(change));
    }

    /** Puts the key, and repeats that until the member acknowledges it. */
    public void write(int index, String key) {
        Eventually.holds(
                "a write through " + member(index).name(), LIMIT, () -> serves(index, Action.Write.put(key, "v")));
    }

    public boolean serves(int index, Action action) {
        try {
            cluster().client(index).hurry();
            cluster().client(index).execute(action, Duration.ofSeconds(2));
            return true;
        } catch (CallFailedException e) {
            return false;
        }
    }
}
