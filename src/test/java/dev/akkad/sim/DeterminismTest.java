package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Jdk;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A seed must give the same run everywhere. */
@ExtendWith(Quiet.class)
@Slow
final class DeterminismTest {
    private static final List<Long> SEEDS = List.of(3L, 5L, 12L).subList(0, Tier.size(1, 3));
    private static final long SECONDS = 6;
    private static final long STRIKES_PER_MINUTE = 30;

    /** Includes actors that stop their children, where Akka's hash sets would give each thread a different order. */
    private static Options options(long seed) {
        return Options.of(seed).with(Setting.SECONDS, SECONDS).with(Fault.STRIKE, STRIKES_PER_MINUTE);
    }

    /** What a fresh JVM runs. */
    public static void main(String[] arguments) {
        new Quiet().silence();
        SEEDS.forEach(seed -> System.out.println(Simulation.run(options(seed)).digest()));
    }

    private static List<String> digests() {
        return SEEDS.stream()
                .map(seed -> Simulation.run(options(seed)).digest())
                .toList();
    }

    @Test
    @Tier.Check
    @Group.Simulation
    void theSameSeedGivesTheSameRunTwice() {
        assertThat(digests()).isEqualTo(digests()).doesNotHaveDuplicates();
    }

    /** Other identity hashes, other salts of immutable sets, another order of class loading. */
    @Test
    @Group.Simulation
    void aFreshJvmGivesTheSameRun() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Jdk.program("java"),
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:hashCode=2",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                DeterminismTest.class.getName()));
        Process fresh = new ProcessBuilder(command).redirectErrorStream(true).start();
        String told = new String(fresh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        fresh.waitFor();

        assertThat(told.lines().filter(line -> line.matches("[0-9a-f]{16}")).toList())
                .as(told)
                .isEqualTo(digests());
    }

    @Test
    @Group.Simulation
    void worldsOnSeveralThreadsAreIndependent() throws InterruptedException {
        ConcurrentMap<Long, String> together = new ConcurrentHashMap<>();
        Sweep sweep = new Sweep(
                3,
                12,
                DeterminismTest::options,
                null,
                report -> together.put(report.options().seed(), report.digest()));

        sweep.run(2);

        assertThat(together).hasSize(10);
        assertThat(SEEDS.stream().map(together::get).toList()).isEqualTo(digests());
    }
}
