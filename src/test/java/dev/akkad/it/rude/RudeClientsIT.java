package dev.akkad.it.rude;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever clients do, each member stays up, refuses clearly, and serves well-behaved clients, both beside what the
 * others have left open and afterwards. {@code -Dakkad.it.rude.seeds=1-30} or {@code =4,7} chooses the draws, and
 * {@code -Dakkad.it.rude.only='FanOut|Lists'} narrows them to some of their behaviours.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Limits
@AsProcesses
@SharesTheMachine
final class RudeClientsIT {
    private static final String SEEDS = "akkad.it.rude.seeds";

    /**
     * 309 ends a member of release 0.2.0 by its fan-out, and 1528 by its stalled downloads. 6 loses its majority, and 2
     * leaks. A change to {@link Draw} changes what they draw, so choose them again then.
     */
    private static final String USUAL_SEEDS = "2,6,309,1528";

    private static final String REPEAT =
            "bin/check -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dit.test=RudeClientsIT -D" + SEEDS + "=";

    static Stream<Draw> draws() {
        return Stream.of(System.getProperty(SEEDS, USUAL_SEEDS).split(",", -1))
                .map(range -> range.split("-", 2))
                .flatMapToLong(
                        ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
                .mapToObj(seed -> Draw.of(seed).only(System.getProperty("akkad.it.rude.only", ".*")));
    }

    @ParameterizedTest
    @MethodSource("draws")
    void membersOutlastThem(Draw draw) {
        TestCluster cluster = start(draw);
        Scene scene = new Scene(cluster, cluster.member(draw.isAtLeader() ? cluster.leader() : cluster.follower()));
        System.out.println(draw);
        try (scene) {
            timed("preparing", () -> prepare(draw, scene));
            timed("acting", () -> act(draw, cluster, scene));
            timed("serving others beside them", () -> checkBeside(cluster, scene));
            timed("ending", scene::runEndings);
            timed("serving others afterwards", () -> checkAfterwards(cluster, scene));
            scene.outcomes().check();
            assertThat(deaths(cluster)).isEmpty();
        } catch (RuntimeException | AssertionError e) {
            String deaths = deaths(cluster);
            throw new AssertionError(
                    "Seed %d: %s%n%s%nRepeat it with: %s%d%n%s"
                            .formatted(
                                    draw.seed(),
                                    deaths.isEmpty() ? e : deaths,
                                    draw,
                                    REPEAT,
                                    draw.seed(),
                                    scene.outcomes()),
                    e);
        } finally {
            System.out.print(scene.outcomes());
        }
    }

    @Test
    void hungDownloadsBlockNoBackupAndTheVerdictNamesALeak() {
        TestCluster cluster = start(new Draw(0, 64, 1, true, Draw.Majority.KEPT, false, List.of()));
        try (Scene scene = new Scene(cluster, cluster.member(0))) {
            Stock.write(scene);
            List<BooleanSupplier> hung =
                    Stream.generate(() -> Stalls.beginDownload(scene)).limit(4).toList();

            scene.await("a fifth succeeds", () -> Stalls.beginDownload(scene).getAsBoolean());
            assertThat(hung).as("nobody needed their memory").allMatch(BooleanSupplier::getAsBoolean);

            new Leaks.WatchStreams(6400, 0, 1).act(scene);
            scene.await(
                    "the verdict names the leak",
                    () -> cluster.etcdctl()
                            .akkadctl()
                            .run("status")
                            .stdout()
                            .replaceAll("\\s+", " ")
                            .matches(".*watches take .* The client 127.0.0.1 holds the most.*"));
            scene.outcomes().check();
        }
    }

    private static void timed(String step, Runnable work) {
        long began = System.nanoTime();
        work.run();
        System.out.printf(
                "%8d ms for %s%n", Duration.ofNanos(System.nanoTime() - began).toMillis(), step);
    }

    private static TestCluster start(Draw draw) {
        TestCluster cluster = TestCluster.create(
                draw.members(),
                "--unsafe-no-fsync",
                "--max-txn-ops=1000",
                "--compaction-sleep-interval=1ms",
                "--bcrypt-cost=4");
        String options = "-Xmx" + draw.heapMebibytes() + "m -XX:TieredStopAtLevel=1";
        cluster.members().forEach(member -> member.environment("AKKAD_JAVA_OPTS", options));
        return cluster.started();
    }

    private static void prepare(Draw draw, Scene scene) {
        Stock.write(scene);
        if (draw.isNearlyFull()) {
            Stock.nearlyFill(scene);
        }
        if (draw.hasLogins()) {
            scene.enableAuthentication();
        }
        draw.behaviours().forEach(behaviour -> behaviour.prepare(scene));
    }

    private static void act(Draw draw, TestCluster cluster, Scene scene) {
        List<ClusterMember> frozen = cluster.members().stream()
                .filter(member -> draw.majority() != Draw.Majority.KEPT && !member.equals(scene.target()))
                .toList();
        frozen.forEach(ClusterMember::pause);
        List<CompletableFuture<Void>> acts = draw.behaviours().stream()
                .map(behaviour ->
                        CompletableFuture.runAsync(() -> behaviour.act(scene), task -> new Thread(task).start()))
                .toList();
        scene.await(
                "the clients have acted",
                Behaviour.TIME_MAX.plus(Scene.LIMIT),
                () -> acts.stream().allMatch(CompletableFuture::isDone));
        acts.forEach(CompletableFuture::join);
        if (draw.majority() == Draw.Majority.LOST_UNTIL_THEY_FAIL) {
            scene.awaitAnswers();
        }
        frozen.forEach(ClusterMember::resume);
        scene.awaitAnswers();
        scene.runWaits();
    }

    private static void checkBeside(TestCluster cluster, Scene scene) {
        for (ClusterMember member : cluster.members()) {
            politely(scene, member, "127.0.0.2", PoliteClient::findsTheAcknowledgedWrites);
        }
        politely(scene, scene.target(), "127.0.0.2", PoliteClient::isServed);
        politely(scene, scene.target(), Scene.ADDRESS, PoliteClient::isServed);
    }

    private static void checkAfterwards(TestCluster cluster, Scene scene) {
        scene.close();
        cluster.members().forEach(member -> politely(scene, member, Scene.ADDRESS, PoliteClient::isServed));
    }

    private static void politely(Scene scene, ClusterMember member, String address, Consumer<PoliteClient> use) {
        try (PoliteClient client = new PoliteClient(scene, member, address)) {
            use.accept(client);
        }
    }

    /** "" = none has ended or run out of memory. */
    private static String deaths(TestCluster cluster) {
        return cluster.members().stream()
                .flatMap(member -> member
                        .log()
                        .lines()
                        .filter(line -> line.contains("OutOfMemoryError"))
                        .findFirst()
                        .or(() -> member.isAlive() ? Optional.empty() : Optional.of("it has ended"))
                        .map(what -> member.name() + ": " + what)
                        .stream())
                .collect(Collectors.joining("; "));
    }
}
