package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How much a member can hold. Runs a fraction by default, and with {@code -Dakkad.it.capacity=full} a million keys in a
 * heap of 1 GiB, a million puts with continuous compaction, and a snapshot of 1 GiB.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@SharesTheMachine
@Tier.Faults
@AsProcesses
final class CapacityIT {
    private static final boolean FULL = "full".equals(System.getProperty("akkad.it.capacity"));
    private static final int KEYS = FULL ? 1_000_000 : 20_000;
    private static final int PUTS = FULL ? 1_000_000 : 20_000;
    private static final int COMPACTED_KEYS = 1_000;
    private static final int VALUE_BYTES = 256;
    private static final long DISK_BYTES_MAX = 1L << 30;

    /** The promise is fifteen seconds for a million keys; a fraction on a busy machine proves less. */
    private static final Duration RESTART_LIMIT = Duration.ofSeconds(FULL ? 15 : 60);

    /** Larger than any heap in these tests, so that no process can buffer it. */
    private static final int SNAPSHOT_VALUES = FULL ? 16_384 : 5_120;

    private static final int SNAPSHOT_VALUE_BYTES = 64 * 1024;
    private static final Duration SNAPSHOT_LIMIT = Duration.ofMinutes(10);

    private final Random random = new Random(1);

    @Test
    void aMillionKeysFitInOneGibibyteAndRestartQuickly() {
        try (TestCluster cluster = TestCluster.create(1)) {
            ClusterMember member = cluster.member(0).environment("AKKAD_JAVA_OPTS", "-Xmx1g");
            cluster.startAll();
            long begin = System.nanoTime();
            try (Bulk bulk = new Bulk(member.endpoint())) {
                for (int i = 0; i < KEYS; i++) {
                    bulk.put(key(i), value());
                }
                assertThat(bulk.await()).isEqualTo(KEYS + 1L);
            }
            Duration loading = since(begin);
            assertThat(cluster.client(0).count("key/", "key0")).isEqualTo(KEYS);
            String hash = cluster.client(0).hash();
            assertThat(hash).startsWith(KEYS + 1 + ":");
            long resident = member.peakResidentBytes();
            assertThat(member.terminate(RESTART_LIMIT)).isIn(0, 128 + 15);
            long disk = FileTree.bytes(member.dataDirectory());

            begin = System.nanoTime();
            cluster.start(0);
            Duration starting = since(begin);
            report(
                    "%d keys: loaded in %s, %s resident at most, %s on disk; ready again after %s with %s resident",
                    KEYS,
                    seconds(loading),
                    mebibytes(resident),
                    mebibytes(disk),
                    seconds(starting),
                    mebibytes(member.peakResidentBytes()));
            assertThat(cluster.client(0).count("key/", "key0")).isEqualTo(KEYS);
            assertThat(cluster.client(0).hash()).isEqualTo(hash);
            assertThat(starting).isLessThan(RESTART_LIMIT);
        }
    }

    @ParameterizedTest
    @CsvSource({"revision, 1000", "periodic, 1m"})
    void theDirectoryStaysSmallWhileHistoryIsCompacted(String mode, String retention) {
        try (TestCluster cluster = TestCluster.create(
                        1, "--auto-compaction-mode=" + mode, "--auto-compaction-retention=" + retention);
                Peak peak = new Peak(cluster.member(0).dataDirectory())) {
            ClusterMember member = cluster.member(0).environment("AKKAD_JAVA_OPTS", "-Xmx1g");
            cluster.startAll();
            long begin = System.nanoTime();
            try (Bulk bulk = new Bulk(member.endpoint())) {
                for (int i = 0; i < PUTS; i++) {
                    bulk.put(key(random.nextInt(COMPACTED_KEYS)), value());
                }
                assertThat(bulk.await()).isEqualTo(PUTS + 1L);
            }
            report(
                    "%d puts over %d keys, compaction by %s: %s, %s resident at most, %s on disk at most, %s now",
                    PUTS,
                    COMPACTED_KEYS,
                    mode,
                    seconds(since(begin)),
                    mebibytes(member.peakResidentBytes()),
                    mebibytes(peak.bytes()),
                    mebibytes(FileTree.bytes(member.dataDirectory())));
            assertThat(peak.bytes()).isLessThan(DISK_BYTES_MAX);
        }
    }

    @Test
    void aSnapshotLargerThanTheHeapIsSavedInspectedAndRestored() throws IOException {
        try (TestCluster cluster = TestCluster.create(1);
                TestCluster restored = TestCluster.create(1)) {
            ClusterMember member = cluster.member(0).environment("AKKAD_JAVA_OPTS", "-Xmx256m");
            cluster.startAll();
            byte[] value = new byte[SNAPSHOT_VALUE_BYTES];
            try (Bulk bulk = new Bulk(member.endpoint())) {
                for (int i = 0; i < SNAPSHOT_VALUES; i++) {
                    random.nextBytes(value);
                    bulk.put(key(i), ByteString.copyFrom(value));
                    if (i % 16 == 15) { // a megabyte at a time: what this measures is not the disk
                        bulk.await();
                    }
                }
                bulk.await();
            }
            String hash = hash(cluster);
            long before = member.peakResidentBytes();
            Path file = cluster.directory().resolve("large.db");
            new Etcdctl(member.endpoint())
                    .run(SNAPSHOT_LIMIT, "snapshot", "save", file.toString())
                    .ok();
            long saving = member.peakResidentBytes();
            member.kill();

            long status = peakOf("status", file.toString());
            ClusterMember next = restored.member(0).environment("AKKAD_JAVA_OPTS", "-Xmx256m");
            long restoring = peakOf(
                    "restore",
                    file.toString(),
                    "--name=" + next.name(),
                    "--data-dir=" + next.dataDirectory(),
                    "--initial-cluster=" + restored.initialCluster(),
                    "--initial-advertise-peer-urls=" + next.peerUrl());
            report(
                    "a snapshot of %s: the member had %s before and %s while it was saved, in a heap of 256 MiB; "
                            + "status took %s, restore %s, each in a heap of 64 MiB",
                    mebibytes(Files.size(file)),
                    mebibytes(before),
                    mebibytes(saving),
                    mebibytes(status),
                    mebibytes(restoring));
            assertThat(Files.size(file)).isGreaterThan(256L << 20);
            restored.startAll();
            assertThat(hash(restored)).isEqualTo(hash);
        }
    }

    /** Reads all the data. */
    private static String hash(TestCluster cluster) {
        return new Etcdctl(cluster.endpoints())
                .run(SNAPSHOT_LIMIT, "endpoint", "hashkv", "--command-timeout=" + SNAPSHOT_LIMIT.toSeconds() + "s")
                .ok()
                .split(", ", -1)[1];
    }

    /** @return the peak memory of {@code akkad snapshot …} with a heap of 64 MiB */
    private static long peakOf(String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Program.AKKAD.executable().toString(), "snapshot"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Xmx64m");
        Process process = builder.start();
        Leftovers.watch(process);
        AtomicLong peak = new AtomicLong();
        Eventually.holds("it is done: " + command, SNAPSHOT_LIMIT, () -> {
            peak.accumulateAndGet(ClusterMember.peakResidentBytes(process.pid()), Math::max);
            return !process.isAlive();
        });
        assertThat(process.exitValue()).as("%s", command).isZero();
        return peak.get();
    }

    /** 32 bytes, in no order. */
    private static String key(int i) {
        return String.format(Locale.ROOT, "key/%08x/%019d", Integer.reverse(i), i);
    }

    private ByteString value() {
        byte[] bytes = new byte[VALUE_BYTES];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }

    private static void report(String format, Object... values) {
        System.err.println("capacity: " + String.format(Locale.ROOT, format, values));
    }

    /** Samples the size of a directory as often as possible, and keeps the maximum. */
    private static final class Peak implements AutoCloseable {
        private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

        private final AtomicLong bytes = new AtomicLong();
        private volatile boolean closed;

        Peak(Path directory) {
            Thread thread = new Thread(
                    () -> {
                        while (!closed) {
                            bytes.accumulateAndGet(FileTree.bytes(directory), Math::max);
                            LockSupport.parkNanos(LOOK_NANOS);
                        }
                    },
                    "peak");
            thread.setDaemon(true);
            thread.start();
        }

        long bytes() {
            return bytes.get();
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
