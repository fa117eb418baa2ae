package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import io.etcd.jetcd.api.TxnRequest;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * How much a member can hold. With {@code -Dakkad.it.capacity=full} it compacts 4 GiB of history, and saves a snapshot
 * of 1 GiB.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Group.Limits
@AsProcesses
@SharesTheMachine
final class CapacityIT {
    private static final boolean FULL = "full".equals(System.getProperty("akkad.it.capacity"));
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final int KEYS = 1_000_000;
    private static final int KEYS_PER_TXN = 1_000;
    private static final int VALUE_BYTES = 256;

    /** The store may keep 64 MiB of garbage and the journal a segment; the rest is for the log and the live keys. */
    private static final long DISK_BYTES_MAX = 192L << 20;

    private static final int HISTORY_MEBIBYTES = FULL ? 4096 : 384;
    private static final int HISTORY_KEYS = 64;

    /** Larger than any heap in these tests, so that no process can buffer it. */
    private static final int SNAPSHOT_VALUES = FULL ? 16_384 : 5_120;

    private static final int SNAPSHOT_VALUE_BYTES = 64 * 1024;
    private static final Duration SNAPSHOT_LIMIT = Duration.ofMinutes(10);

    private final Random random = new Random(1);

    @Test
    void aMillionKeysFitInOneGibibyteAndSurviveARestart() {
        try (TestCluster cluster = TestCluster.create(1, "--max-txn-ops=" + KEYS_PER_TXN)) {
            ClusterMember member = cluster.member(0).environment("AKKAD_JAVA_OPTS", "-Xmx1g");
            cluster.startAll();
            for (int first = 0; first < KEYS; first += KEYS_PER_TXN) {
                cluster.client(0).kv(LIMIT).txn(putsFrom(first));
            }
            String hash = hash(cluster);
            long resident = member.peakResidentBytes();
            assertThat(member.terminate(LIMIT)).isZero();

            cluster.start(0);
            report(
                    "%d keys: %s resident at most, %s on disk; ready again with %s resident",
                    KEYS,
                    mebibytes(resident),
                    mebibytes(FileTree.bytes(member.dataDirectory())),
                    mebibytes(member.peakResidentBytes()));
            assertThat(hash(cluster)).isEqualTo(hash);
            cluster.client(0).hurry();
            assertThat(cluster.client(0).count("key/", "key0")).isEqualTo(KEYS);
            restartsFromTheIndexCache(cluster);
        }
    }

    private void restartsFromTheIndexCache(TestCluster cluster) {
        ClusterMember member = cluster.member(0);
        new Etcdctl(cluster.endpoints())
                .run(LIMIT, "compaction", "" + KEYS / KEYS_PER_TXN)
                .ok();
        Eventually.holds("the cache is written", LIMIT, () -> member.log().contains("wrote the index cache"));
        cluster.client(0).kv(LIMIT).txn(putsFrom(KEYS / 2));
        String hash = hash(cluster);
        member.kill();

        cluster.start(0);

        Eventually.holds("the cache is used", LIMIT, () -> member.log().contains("using the index cache"));
        assertThat(hash(cluster)).isEqualTo(hash);
        cluster.client(0).hurry();
        assertThat(cluster.client(0).count("key/", "key0")).isEqualTo(KEYS);
    }

    /** With many keys, a full collection can outlast an election time-out. */
    @Test
    void loadingClassesCausesNoFullCollection() {
        try (TestCluster cluster = TestCluster.create(1)) {
            Path log = cluster.directory().resolve("gc.log");
            // No class-data archive fits this alignment, so the member loads every class itself.
            cluster.member(0).environment("AKKAD_JAVA_OPTS", "-XX:ObjectAlignmentInBytes=16 -Xlog:gc:" + log);
            cluster.startAll();

            assertThat(log).content().contains("Using G1").doesNotContain("Pause Full (Metadata");
        }
    }

    private TxnRequest putsFrom(int first) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = first; i < first + KEYS_PER_TXN; i++) {
            txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(ByteString.copyFromUtf8(key(i)))
                    .setValue(value(VALUE_BYTES));
        }
        return txn.build();
    }

    /**
     * The history is twice the bound, in the store and again in the journal, so both must give space back. Writes wait
     * while the directory is too large, because how far reclaiming lags behind depends on the machine.
     */
    @Test
    void theDirectoryStaysSmallWhileHistoryIsCompacted() {
        try (TestCluster cluster = TestCluster.of(1, "--auto-compaction-retention=1s");
                Bulk bulk = new Bulk(cluster.member(0).endpoint())) {
            Path directory = cluster.member(0).dataDirectory();
            for (int mebibytes = 1; mebibytes <= HISTORY_MEBIBYTES; mebibytes++) {
                for (int i = 0; i < HISTORY_KEYS; i++) {
                    bulk.put(key(i), value((1 << 20) / HISTORY_KEYS));
                }
                assertThat(bulk.await()).isEqualTo(1L + (long) mebibytes * HISTORY_KEYS);
                Eventually.holds(
                        "the directory shrinks after " + mebibytes + " MiB of history",
                        LIMIT,
                        () -> FileTree.bytes(directory) < DISK_BYTES_MAX);
            }
            report("%d MiB of history: %s on disk", HISTORY_MEBIBYTES, mebibytes(FileTree.bytes(directory)));
        }
    }

    @Test
    void aSnapshotLargerThanTheHeapIsSavedInspectedAndRestored() throws IOException {
        try (TestCluster cluster = TestCluster.create(1);
                TestCluster restored = TestCluster.create(1)) {
            ClusterMember member = cluster.member(0).environment("AKKAD_JAVA_OPTS", "-Xmx256m");
            cluster.startAll();
            try (Bulk bulk = new Bulk(member.endpoint())) {
                for (int i = 0; i < SNAPSHOT_VALUES; i++) {
                    bulk.put(key(i), value(SNAPSHOT_VALUE_BYTES));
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
                    "--bump-revision=0",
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

    /** Random, so that LevelDB cannot compress it. */
    private ByteString value(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }

    private static void report(String format, Object... values) {
        System.err.println("capacity: " + String.format(Locale.ROOT, format, values));
    }
}
