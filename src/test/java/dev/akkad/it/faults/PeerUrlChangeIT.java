package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.LoggedLines;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.MortalCluster;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.peer.Remoting;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.workload.Requests;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A follower whose peer URL changes restarts its node of the Akka Cluster, and goes on forwarding writes. */
@SharesTheMachine
@Group.Membership
@AsProcesses
final class PeerUrlChangeIT {
    private static final int CHANGES = 2;
    /** So that a write times out because it is lost, not because the machine is busy. */
    private static final int CLOCK_SLOWDOWN = 5;

    /** Longer than a member waits for peers at an address where it does not listen. */
    private static final Duration SLOW_OPENING = Duration.ofSeconds(4);

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(Remoting.class);

    @TempDir
    private Path directory;

    @Test
    void noWriteIsLostOrDuplicated() {
        try (MortalCluster cluster = new MortalCluster(directory, 16 << 20, CLOCK_SLOWDOWN)) {
            int leader = Eventually.find("a leader", MortalCluster.LIMIT, cluster::leader);
            int follower = (leader + 1) % cluster.size();
            // Longer than Artery waits for its queues when it shuts down.
            cluster.delaySends(follower, Duration.ofMillis(600));
            List<CompletableFuture<Outcome>> puts = new ArrayList<>();
            for (int change = 0; change < CHANGES; change++) {
                List<String> urls = List.of(cluster.peerUrl(follower, change % 2 == 0 ? "localhost" : "127.0.0.1"));
                var updated = cluster.ask(
                        leader,
                        "update",
                        (member, reply) -> member.changeMembers(
                                MemberChange.Kind.UPDATE, MortalCluster.id(follower), urls, reply));
                BooleanSupplier hasMoved = () -> cluster.nodes(leader).stream()
                        .anyMatch(node -> urls.get(0).endsWith("/" + node.address())
                                && node.status().equals("Up"));
                putUntil(cluster, follower, puts, () -> updated.isDone() && hasMoved.getAsBoolean());
                putUntil(cluster, follower, puts, puts.get(puts.size() - 1)::isDone);
            }

            assertThat(cluster.awaitAnswers()).containsOnlyKeys("put done", "update done");
            assertThat(cluster.member(follower).status().store().revision()).isEqualTo(1L + puts.size());
        }
    }

    /** No peer confirms the address in its flags, so it tries the stored one first, where it does not listen. */
    @Test
    void aMemberTriesItsOtherAddressOnlyAfterItsStoreIsOpen() {
        try (MortalCluster cluster = new MortalCluster(directory, 16 << 20, 1)) {
            CompletableFuture<List<String>> loggedUntilOpen = new CompletableFuture<>();

            cluster.restartElsewhere(2, () -> {
                if (!loggedUntilOpen.isDone()) {
                    Eventually.pass(SLOW_OPENING);
                    loggedUntilOpen.complete(lines.all());
                }
            });

            assertThat(MortalCluster.await("the store is open", loggedUntilOpen))
                    .noneMatch(line -> line.contains("no peer has connected"));
            Eventually.holds(
                    "it tries the other address",
                    MortalCluster.LIMIT,
                    () -> lines.all().stream().anyMatch(line -> line.contains("no peer has connected")));
        }
    }

    /** At a steady pace, without waiting for answers. */
    private static void putUntil(
            MortalCluster cluster, int index, List<CompletableFuture<Outcome>> puts, BooleanSupplier isOver) {
        Request put = Requests.of(Action.Write.put("k", "v".repeat(MortalCluster.DELAYED_BYTES)));
        long deadline = System.nanoTime() + MortalCluster.LIMIT.toNanos();
        do {
            assertThat(System.nanoTime()).as("the follower moves and serves").isLessThan(deadline);
            puts.add(cluster.ask(index, "put", (member, reply) -> member.submit(put, reply)));
            Eventually.pass(Duration.ofMillis(10));
        } while (!isOver.getAsBoolean());
    }
}
