package dev.akkad.ctl.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.ctl.backup.Subject;
import dev.akkad.ctl.backup.Tools;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.KvCalls;
import dev.akkad.ctl.print.Sizes;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.wire.pb.etcdserverpb.TxnRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Prints what a backup costs. It asserts only that no put fails, and that the backup is right and fits into its heap.
 *
 * <p>The manual's figures are from {@code -Dakkad.backup.seconds=20 -Dakkad.backup.rounds=3 -Dakkad.backup.keys=50000
 * -Dakkad.backup.snapshots=true -Dakkad.backup.mebibytes=1024}.
 */
@Group.Backup
@AsProcesses
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class BackupCostIT {
    private static final Duration LIMIT = Duration.ofMinutes(20);
    private static final int VALUE_BYTES = 2048;
    private static final int PUTS_PER_SECOND = 2000;
    private static final int COMPACTION_SECONDS = 10;

    private static final int SECONDS = Integer.getInteger("akkad.backup.seconds", 2);
    private static final int KEYS = Integer.getInteger("akkad.backup.keys", 10_000);
    private static final int ROUNDS = Integer.getInteger("akkad.backup.rounds", 1);
    private static final int MEBIBYTES = Integer.getInteger("akkad.backup.mebibytes", 200);

    /**
     * Whether a round lasts from one snapshot to the end of the next. With 50,000 keys, snapshots have their largest
     * share of the cost.
     */
    private static final boolean WITH_SNAPSHOTS = Boolean.getBoolean("akkad.backup.snapshots");

    private final SplittableRandom random = new SplittableRandom(1);

    /**
     * The backup competes for processors, so the members form larger batches and get cheaper. The two members that it
     * does not talk to are the control. Round 0 warms up.
     */
    @Test
    void followingTwoThousandPutsASecond() throws Exception {
        try (Subject subject = start(3)) {
            fill(subject, KEYS);
            for (int round = ROUNDS == 1 ? 1 : 0; round <= ROUNDS; round++) {
                double[] without = processorSeconds(subject, () -> load(subject, () -> false));
                subject.compact(subject.revision());
                String url = "http://127.0.0.1:" + Ports.free(1).get(0);
                try (Etcdctl.Running backup = subject.cluster()
                        .etcdctl(0)
                        .akkadctl()
                        .start("backup", "run", subject.target().toString(), "--listen-metrics-url=" + url)) {
                    Eventually.holds(
                            "the backup has begun",
                            LIMIT,
                            () -> backup.output().contains("verified") || !backup.isAlive());
                    assertThat(backup.isAlive()).as(backup.output()).isTrue();
                    awaitStored(subject, url);
                    DoubleSummaryStatistics lag = new DoubleSummaryStatistics();
                    boolean awaitsSnapshot = WITH_SNAPSHOTS && round > 0;
                    int logged = backup.output().length();
                    double own = processorSeconds(backup.process().pid());
                    double[] with = processorSeconds(
                            subject,
                            () -> load(subject, () -> {
                                lag.accept(System.currentTimeMillis() / 1e3
                                        - HttpPage.metric(url, "akkad_backup_last_success_timestamp_seconds"));
                                return awaitsSnapshot
                                        && !backup.output().substring(logged).contains("stored a snapshot");
                            }));
                    System.out.printf(
                            "round %d: the cluster takes %+.1f %% of CPU; the backup %.1f s, at most %.1f s behind%n",
                            round,
                            100 * (overControl(with) / overControl(without) - 1),
                            processorSeconds(backup.process().pid()) - own,
                            lag.getMax());
                    System.out.printf(
                            "seconds of CPU: %s, without the backup %s%n%s",
                            Arrays.toString(rounded(with)),
                            Arrays.toString(rounded(without)),
                            backup.output().substring(logged));
                    awaitStored(subject, url);
                }
                assertThat(Tools.akkadutl("hashkv", subject.restore()).ok()).isEqualTo(subject.hash());
                FileTree.delete(subject.target());
                subject.compact(subject.revision());
            }
        }
    }

    private static double overControl(double[] seconds) {
        return 1 + seconds[0] / (seconds[1] + seconds[2]);
    }

    private static double[] rounded(double[] seconds) {
        return Arrays.stream(seconds).map(each -> Math.rint(each * 100) / 100).toArray();
    }

    private static void awaitStored(Subject subject, String url) {
        double revision = (double) subject.revision();
        Eventually.holds(
                "the backup catches up", LIMIT, () -> HttpPage.metric(url, "akkad_backup_revision") == revision);
    }

    /**
     * Compacts as it goes, so that the store keeps its size.
     *
     * @param eachSecond returns whether to go on beyond {@link #SECONDS}
     */
    private void load(Subject subject, BooleanSupplier eachSecond) throws Exception {
        Semaphore inFlight = new Semaphore(300);
        Queue<RpcException> failures = new ConcurrentLinkedQueue<>();
        try (Client client = subject.newClient()) {
            long first = subject.revision();
            long began = System.nanoTime();
            int i = 0;
            for (boolean goesOn = false; goesOn || i < SECONDS * PUTS_PER_SECOND; i++) {
                LockSupport.parkNanos(began + TimeUnit.SECONDS.toNanos(i) / PUTS_PER_SECOND - System.nanoTime());
                inFlight.acquire();
                client.open(
                        KvCalls.PUT,
                        put(i % KEYS),
                        true,
                        List.of(),
                        Runnable::run,
                        response -> {},
                        failure -> {
                            Optional.ofNullable(failure).ifPresent(failures::add);
                            inFlight.release();
                        },
                        Deadline.after(LIMIT));
                if (i % PUTS_PER_SECOND == 0) {
                    goesOn = eachSecond.getAsBoolean();
                }
                if (i > 0 && i % (COMPACTION_SECONDS * PUTS_PER_SECOND) == 0) {
                    subject.call(
                            KvCalls.COMPACT,
                            CompactionRequest.newBuilder()
                                    .setRevision(first + i - COMPACTION_SECONDS / 2 * PUTS_PER_SECOND));
                }
            }
            inFlight.acquire(300);
            assertThat(failures).isEmpty();
            System.out.printf("%.0f puts/s for %d s%n", i * 1e9 / (System.nanoTime() - began), i / PUTS_PER_SECOND);
        }
    }

    /** A twentieth of the keys change after the snapshot. */
    @Test
    void restoringAStoreThatIsLargerThanTheHeap() throws Exception {
        try (Subject subject = start(1)) {
            int keys = (int) (((long) MEBIBYTES << 20) / VALUE_BYTES);
            Object[] backUp = {
                "bin/akkadctl",
                "--endpoints",
                subject.cluster().endpoints(),
                "backup",
                "run",
                subject.target(),
                "--once"
            };
            fill(subject, keys);
            double snapshot =
                    processorSeconds(subject, () -> System.out.print(run(backUp).stderr()))[0];
            try (Client client = subject.newClient()) { // etcd takes so long that subject.compact would ask twice
                client.call(
                        KvCalls.COMPACT,
                        CompactionRequest.newBuilder()
                                .setRevision(subject.revision())
                                .setPhysical(true)
                                .build(),
                        Deadline.after(LIMIT));
            }
            fill(subject, keys / 20);
            run(backUp);
            String hash = subject.hash();
            subject.cluster().member(0).kill();
            FileTree.delete(subject.cluster().member(0).dataDirectory());
            Path file = subject.cluster().directory().resolve("out.db");

            Shell.Result restore = run("bin/akkadutl", "backup", "restore", subject.target(), file);

            // First, so that dd reads from the page cache and measures only the writing.
            assertThat(Shell.run(LIMIT, Map.of(), List.of("bin/akkadutl", "hashkv", file.toString()))
                            .ok())
                    .isEqualTo(hash);
            Shell.Result copy = run("dd", "if=" + file, "of=" + file + ".copy", "bs=1M", "conv=fsync");
            System.out.printf(
                    "%s%s: restored in %.1f s, copied by dd in %.1f s, SHA-256 alone %.1f s;"
                            + " the snapshot cost the member %.1f s of CPU%n",
                    restore.stderr(),
                    Sizes.text(Files.size(file)),
                    restore.took().toMillis() / 1e3,
                    copy.took().toMillis() / 1e3,
                    sha256Seconds(Files.size(file)),
                    snapshot);
        }
    }

    /** In a JVM of its own, because this one may lack the compiler that has the intrinsic. */
    private static double sha256Seconds(long bytes) {
        Path java = Path.of(System.getenv().getOrDefault("JAVA_HOME", System.getProperty("java.home")), "bin", "java");
        return Double.parseDouble(run(java, "-cp", "target/test-classes", Sha256.class.getName(), bytes)
                .ok());
    }

    /** Prints the seconds that it takes to hash so many bytes in memory. */
    static final class Sha256 {
        private Sha256() {}

        public static void main(String[] arguments) throws NoSuchAlgorithmException {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            byte[] block = new byte[4096];
            long began = System.nanoTime();
            for (long left = Long.parseLong(arguments[0]); left > 0; left -= block.length) {
                sha.update(block);
            }
            System.out.println((System.nanoTime() - began) / 1e9);
        }
    }

    private void fill(Subject subject, int keys) {
        for (int from = 0; from < keys; from += 128) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            IntStream.range(from, from + 128)
                    .forEach(key -> txn.addSuccessBuilder().setRequestPut(put(key)));
            subject.call(KvCalls.TXN, txn);
        }
    }

    private PutRequest put(int key) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/registry/secrets/default/" + key))
                .setValue(ByteString.copyFrom(value))
                .build();
    }

    private static Subject start(int members) {
        TestCluster cluster = TestCluster.create(members, "--quota-backend-bytes=" + (64L << 30));
        cluster.members().forEach(member -> member.environment("AKKAD_JAVA_OPTS", "-Xmx3g"));
        return new Subject(cluster.started());
    }

    private static Shell.Result run(Object... command) {
        Map<String, String> heap = Map.of("AKKAD_JAVA_OPTS", "-Xmx" + Math.max(160, MEBIBYTES / 8) + "m");
        Shell.Result result =
                Shell.run(LIMIT, heap, Stream.of(command).map(Object::toString).toList());
        result.ok();
        return result;
    }

    @FunctionalInterface
    private interface Work {
        void run() throws Exception;
    }

    /** Of each member. */
    private static double[] processorSeconds(Subject subject, Work work) throws Exception {
        List<ClusterMember> members = subject.cluster().members();
        double[] seconds = members.stream()
                .mapToDouble(member -> processorSeconds(member.pid()))
                .toArray();
        work.run();
        Arrays.setAll(seconds, i -> processorSeconds(members.get(i).pid()) - seconds[i]);
        return seconds;
    }

    private static double processorSeconds(long pid) {
        return ProcessHandle.of(pid)
                        .orElseThrow()
                        .info()
                        .totalCpuDuration()
                        .orElseThrow()
                        .toMillis()
                / 1e3;
    }
}
