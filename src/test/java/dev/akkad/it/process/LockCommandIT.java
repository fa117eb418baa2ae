package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code akkadctl lock}, and the other long-running commands, while processes pause, exit and restart. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.CommandLine
@AsProcesses
final class LockCommandIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private static TestCluster cluster;
    private static Etcdctl etcdctl;
    private static Etcdctl akkadctl;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(1);
        etcdctl = cluster.etcdctl();
        akkadctl = etcdctl.akkadctl();
    }

    /** The leases of the holder and the waiters, oldest first. */
    private static List<String> seats(String name) {
        return etcdctl.run("get", "--prefix", name + "/", "--keys-only", "--sort-by=CREATE").lines().stream()
                .filter(line -> !line.isEmpty())
                .map(key -> key.substring(name.length() + 1))
                .toList();
    }

    private static void awaitSeats(String name, int count) {
        Eventually.holds(count + " seats", LIMIT, () -> seats(name).size() == count);
    }

    private static void awaitOutput(Etcdctl.Running running, String text) {
        Eventually.holds(text, LIMIT, () -> running.output().contains(text));
    }

    private static int exit(Etcdctl.Running running) {
        assertThat(Shell.ends(running.process(), LIMIT)).as(running.output()).isTrue();
        return running.process().exitValue();
    }

    /** Its command runs until {@link #finish}, and ends with 7. */
    private Etcdctl.Running hold(String name, String... flags) {
        String command = "echo running; while [ -d $0 -a ! -e $0/end ]; do sleep 0.1; done; exit 7";
        List<String> line = new ArrayList<>(List.of("lock", name, "--", "sh", "-c", command, directory.toString()));
        line.addAll(1, List.of(flags));
        Etcdctl.Running holder = akkadctl.start(line.toArray(String[]::new));
        awaitOutput(holder, "running");
        return holder;
    }

    private void finish() throws IOException {
        Files.createFile(directory.resolve("end"));
    }

    @Test
    void aWaiterWhoseLeaseHasEndedRunsNothing() throws IOException {
        try (Etcdctl.Running holder = hold("a", "--ttl=60");
                Etcdctl.Running waiter = akkadctl.start("lock", "--ttl=60", "a", "echo", "ran")) {
            awaitSeats("a", 2);
            etcdctl.run("lease", "revoke", seats("a").get(1)).ok();
            finish();
            assertThat(exit(holder)).isEqualTo(7);
            assertThat(exit(waiter)).isOne();
            assertThat(waiter.output()).isEqualTo("Error: mutex: session is expired\n");
        }
    }

    @Test
    void aWaiterThatWasStoppedBeyondItsTtlRunsNothing() throws IOException {
        try (Etcdctl.Running holder = hold("stopped", "--ttl=60");
                Etcdctl.Running waiter = akkadctl.start("lock", "--ttl=5", "stopped", "echo", "ran")) {
            awaitSeats("stopped", 2);
            Shell.signal("STOP", waiter.process().pid());
            awaitSeats("stopped", 1);
            finish();
            assertThat(exit(holder)).isEqualTo(7);
            Shell.signal("CONT", waiter.process().pid());
            assertThat(exit(waiter)).isOne();
            assertThat(waiter.output()).startsWith("Error: ").doesNotContain("ran\n");
        }
    }

    @Test
    void aSignalEndsAWaiterAndLeavesTheLockToARunningCommand() throws IOException {
        try (Etcdctl.Running holder = hold("b", "--ttl=60")) {
            Shell.signal("TERM", holder.process().pid());
            try (Etcdctl.Running waiter = akkadctl.start("lock", "--ttl=60", "b", "echo", "ran")) {
                Eventually.holds(
                        "it waits", LIMIT, () -> !waiter.isAlive() || seats("b").size() == 2);
                Shell.signal("TERM", waiter.process().pid());
                assertThat(exit(waiter)).isOne();
                assertThat(waiter.output()).isEqualTo("Error: context canceled\n");
            }
            assertThat(seats("b")).hasSize(1);
            finish();
            assertThat(exit(holder)).isEqualTo(7);
            assertThat(seats("b")).isEmpty();
        }
    }

    @Test
    void aCommandThatEndsJustAfterItsLockFails() {
        String revoke = "$0 --endpoints=$1 lease revoke ${ETCD_LOCK_KEY#c/}; exit 0";
        Shell.Result ran = akkadctl.run(
                "lock",
                "--ttl=60",
                "c",
                "--",
                "sh",
                "-c",
                revoke,
                etcdctl.program().toString(),
                cluster.endpoints());
        assertThat(ran.exit()).isOne();
        assertThat(ran.stderr()).contains("Error: the lock may have been lost");
    }

    @Test
    void aDeletedKeyStopsTheCommand() {
        try (Etcdctl.Running holder = hold("d", "--ttl=60")) {
            etcdctl.run("del", "--prefix", "d/").ok();
            assertThat(exit(holder)).isOne();
            assertThat(holder.output()).contains("the lock may be lost; stopping the command", "exited with 143");
        }
    }

    @Test
    void aCommandThatMayRunOnStillFails() throws IOException {
        try (Etcdctl.Running holder = hold("on", "--ttl=60", "--stop-on-loss=false")) {
            etcdctl.run("del", "--prefix", "on/").ok();
            awaitOutput(holder, "the command keeps running");
            finish();
            assertThat(exit(holder)).isOne();
            assertThat(holder.output()).contains("exited with 7");
        }
    }

    /**
     * Its command answers SIGTERM with success. It has two workers that ignore that signal: a child without variables,
     * and an orphan. All three keep the pipe open, so the shell around them ends only after the last.
     */
    private Etcdctl.Running holdWithWorkers(String name, String ttl) throws IOException {
        String command = """
                work='trap "" TERM; touch $0/$1; while [ -d $0 ]; do sleep 0.1; done'
                trap 'echo terminated; exit 0' TERM
                env -i PATH="$PATH" sh -c "$work" $0 child &
                (sh -c "$work" $0 orphan &)
                until [ -e $0/child -a -e $0/orphan ]; do sleep 0.1; done
                echo $PPID >$0/akkadctl; echo running; wait""";
        String around = "{ \"$@\"; echo \"exit $?\"; } 2>&1 | cat";
        List<String> line = new ArrayList<>(List.of("sh", "-c", around, "sh"));
        line.addAll(akkadctl.command("lock", ttl, name, "--", "sh", "-c", command, directory.toString()));
        Path output = directory.resolve("output");
        Etcdctl.Running holder = new Etcdctl.Running(
                Leftovers.launch(
                        new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output.toFile())),
                output);
        awaitOutput(holder, "running");
        return holder;
    }

    private long holdersPid() throws IOException {
        return Long.parseLong(Files.readString(directory.resolve("akkadctl")).strip());
    }

    @Test
    void aLeaseThatIsNotRenewedEndsTheCommandAndAllItsWorkersEvenAfterASignal() throws IOException {
        try (Etcdctl.Running holder = holdWithWorkers("cut", "--ttl=15")) {
            Shell.signal("TERM", holdersPid());
            cluster.member(0).pause();
            try {
                assertThat(exit(holder)).isZero();
            } finally {
                cluster.member(0).resume();
            }
            assertThat(holder.output()).containsSubsequence("terminated", "which exited with 0", "exit 1\n");
        }
    }

    @Test
    void aKilledHolderTakesItsCommandAlong() throws IOException {
        try (Etcdctl.Running holder = holdWithWorkers("killed", "--ttl=600")) {
            Shell.signal("KILL", holdersPid());
            assertThat(exit(holder)).isZero();
            assertThat(holder.output()).contains("exit 137");
            assertThat(seats("killed")).hasSize(1);
        }
    }

    @Test
    void aCommandInheritsOutputsButNoInput() {
        Shell.Result ran = akkadctl.runWithInput("of the loop\n", "lock", "e", "--", "sh", "-c", "cat; echo oops >&2");
        assertThat(List.of(ran.ok(), ran.stderr())).containsExactly("", "oops\n");
    }

    @Test
    void leasesAreKeptAliveThroughAPauseAndARestartOfTheMember() throws IOException {
        String lease = etcdctl.run("lease", "grant", "60").ok().split(" ", -1)[1];
        try (Etcdctl.Running keeper = akkadctl.start("lease", "keep-alive", "--command-timeout=3s", lease);
                Etcdctl.Running elected = akkadctl.start("elect", "office", "chosen");
                Etcdctl.Running holder = hold("f", "--ttl=21", "--stop-on-loss=false");
                Etcdctl.Running waiter = akkadctl.start("lock", "--ttl=60", "f", "echo", "ran")) {
            awaitSeats("f", 2);
            awaitOutput(elected, "chosen");
            List<String> seats = seats("f");
            BooleanSupplier isRenewed =
                    () -> etcdctl.run("lease", "timetolive", seats.get(0)).ok().matches(".*remaining.(19|20|21)s.*");
            Eventually.holds("a renewal", LIMIT, isRenewed);

            cluster.member(0).pause();
            Eventually.pass(Duration.ofSeconds(13)); // the next renewal is due, and is not answered for six seconds
            cluster.member(0).kill();
            long renewals = keeper.output().lines().count();
            cluster.start(0);

            Eventually.holds("time passes", LIMIT, () -> !isRenewed.getAsBoolean());
            Eventually.holds("another renewal", LIMIT, isRenewed);
            Eventually.holds(
                    "keep-alive goes on", LIMIT, () -> keeper.output().lines().count() > renewals);
            assertThat(List.of(keeper, elected, holder, waiter)).allMatch(Etcdctl.Running::isAlive);
            assertThat(seats("f")).isEqualTo(seats);
            finish();
            assertThat(exit(waiter)).isZero();
        }
    }

    @Test
    void aWatchEndsWithItsFailingCommandAndWithItsReader() {
        try (Etcdctl.Running watch = akkadctl.start("watch", "--prefix", "g/", "--rev=1", "--", "false")) {
            Eventually.holds("it ends", LIMIT, () -> {
                burst("g/", 200, 10);
                return !watch.isAlive();
            });
            assertThat(exit(watch)).isOne();
        }
        burst("g/", 100, 10_000);
        String pipe = "$0 --endpoints=$1 watch --prefix g/ --rev=1 | head -1";
        assertThat(Shell.run(
                                LIMIT,
                                Map.of(),
                                List.of("sh", "-c", pipe, akkadctl.program().toString(), cluster.endpoints()))
                        .ok())
                .isEqualTo("PUT");
    }

    /** More than the stream's window holds, while the target is paused. */
    @Test
    void aMirrorOutlastsABurstAndAPauseOfItsTarget() {
        burst("h/", 1, 1);
        try (TestCluster target = TestCluster.of(Program.ETCD, 1, "--unsafe-no-fsync");
                Etcdctl.Running mirror = akkadctl.start("make-mirror", target.endpoints(), "--prefix=h/")) {
            Eventually.holds("it follows", LIMIT, () -> target.client(0).count("h/", "h0") == 1);
            target.member(0).pause();
            burst("h/", 3000, 3000);
            target.member(0).resume();
            Eventually.holds(
                    "all is there",
                    LIMIT.multipliedBy(2),
                    () -> target.client(0).count("h/", "h0") == 3000);
            assertThat(mirror.isAlive()).isTrue();
        }
    }

    private static void burst(String prefix, int keys, int bytes) {
        try (Bulk bulk = new Bulk(cluster.member(0).endpoint())) {
            for (int i = 0; i < keys; i++) {
                bulk.put(prefix + i, ByteString.copyFrom(new byte[bytes]));
            }
            bulk.await();
        }
    }

    /** {@code -Dakkad.it.locks=1000} for the long form. */
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void theLockNeverHasTwoHolders() throws IOException {
        int tries = Integer.getInteger("akkad.it.locks", 20);
        String command = "mkdir $0/held || touch $0/twice; echo $ETCD_LOCK_REV >> $0/runs; sleep 0.4; rmdir $0/held";
        Random random = new Random(20);
        Deque<Etcdctl.Running> running = new ArrayDeque<>();
        for (int i = 1; i <= tries || !running.isEmpty(); i++) {
            if (i <= tries) {
                running.add(akkadctl.start(
                        "lock",
                        "--ttl=20",
                        "--command-timeout=30s",
                        "n",
                        "--",
                        "sh",
                        "-c",
                        command,
                        directory.toString()));
            }
            if (running.size() == 4 || i > tries) {
                disturb(
                        List.copyOf(running).get(random.nextInt(running.size())).process(),
                        i % 100 == 10 ? -1 : random.nextInt(8));
                try (Etcdctl.Running oldest = running.remove()) {
                    assertThat(exit(oldest)).as(oldest.output()).isIn(0, 1, 130, 143);
                }
            }
        }
        assertThat(directory.resolve("twice")).doesNotExist();
        assertThat(Files.readAllLines(directory.resolve("runs")).stream().map(Long::valueOf))
                .hasSizeGreaterThan(tries / 3)
                .isSorted()
                .doesNotHaveDuplicates();
    }

    private static void disturb(Process victim, int how) {
        // It may have ended already.
        Consumer<String> signal = name -> Shell.run(
                LIMIT, Map.of(), List.of("sh", "-c", "kill -" + (victim.isAlive() ? name : "0") + " " + victim.pid()));
        switch (how) {
            case -1 -> {
                cluster.member(0).kill();
                cluster.start(0);
            }
            case 0 -> signal.accept("TERM");
            case 1 -> signal.accept("INT");
            case 2 -> {
                signal.accept("STOP");
                Eventually.pass(Duration.ofMillis(600));
                signal.accept("CONT");
            }
            case 3 -> {
                cluster.member(0).pause();
                Eventually.pass(Duration.ofMillis(600));
                cluster.member(0).resume();
            }
            case 4 -> unseatAWaiter();
            default -> {}
        }
    }

    /** Deletes a waiter's key, as lease expiry does, in a transaction that checks that it is not the holder. */
    private static void unseatAWaiter() {
        List<String> seats = seats("n");
        if (seats.size() > 1) {
            etcdctl.runWithInput(
                            "create(\"n/%s\") > \"0\"\n\ndel n/%s\n\n\n".formatted(seats.get(0), seats.get(1)), "txn")
                    .ok();
        }
    }
}
