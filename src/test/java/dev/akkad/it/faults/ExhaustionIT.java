package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.sim.check.Action;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.print.Prefixes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each seed draws small volumes, a limit on descriptors and a workload, and runs until the cluster refuses. The
 * manual's remedy must then lead back to a cluster that takes writes, and has every acknowledged one that was not
 * deleted.
 */
@Group.Exhaustion
@AsProcesses
@SharesTheMachine
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class ExhaustionIT {
    private static final String DATA = "data/";
    private static final int OPERATIONS_MAX = 128;
    private static final int REQUEST_BYTES = 600_000;
    /** The remedy spares one key in so many. */
    private static final int KEPT_PART = 16;

    /** @param keys so many are overwritten in turn */
    record Draw(
            long seed,
            int mebibytes,
            int descriptors,
            int keyBytes,
            int valueBytes,
            int keys,
            boolean isLeased,
            String driver,
            int members) {
        static Draw of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            return new Draw(
                    seed,
                    random.nextInt(32, 129),
                    256 << random.nextInt(3),
                    16 << random.nextInt(7),
                    1 << random.nextInt(20),
                    random.nextInt(3) == 0 ? 1 << random.nextInt(16) : Integer.MAX_VALUE,
                    random.nextInt(4) == 0,
                    random.nextBoolean() ? "native" : "java",
                    random.nextInt(6) == 0 ? 3 : 1);
        }

        ByteString value(int number) {
            byte[] bytes = new byte[valueBytes];
            new SplittableRandom(number).nextBytes(bytes);
            return ByteString.copyFrom(bytes);
        }

        String key(int number) {
            return DATA + "%08d".formatted(number % keys) + "k".repeat(keyBytes - 13);
        }
    }

    static Stream<Draw> draws() {
        long first = Long.getLong("akkad.exhaustion.first", 1);
        return LongStream.range(first, first + Integer.getInteger("akkad.exhaustion.draws", 10))
                .mapToObj(Draw::of);
    }

    @ParameterizedTest
    @MethodSource("draws")
    void theManualsRemedyLeadsBack(Draw draw) throws IOException {
        List<SmallVolume> volumes = new ArrayList<>();
        try (TestCluster cluster = TestCluster.create(draw.members())) {
            for (int i = 0; i < draw.members(); i++) {
                // The volumes differ, and the client talks to the largest.
                SmallVolume volume = FullDisk.volume(
                        cluster.member(i).dataDirectory(), draw.mebibytes() + 8 * (draw.members() - 1 - i));
                volumes.add(volume);
                FullDisk.under(cluster.member(i), volume, draw.driver())
                        .tracedBy(Stream.concat(
                                        volume.entering().stream(),
                                        Stream.of("prlimit", "--nofile=" + draw.descriptors()))
                                .toList());
            }
            try (Subject subject = new Subject(cluster.started())) {
                exhaustAndRecover(subject, draw);
            }
        } finally {
            volumes.forEach(SmallVolume::close);
        }
    }

    private static void exhaustAndRecover(Subject subject, Draw draw) throws IOException {
        long lease = draw.isLeased() ? subject.grant(3600) : 0;
        int written = fillBesideIdleConnections(subject, draw, lease);
        int keys = Math.min(written, draw.keys());
        assertStored(subject, draw, written, 0);

        int deleted = keys - keys / KEPT_PART;
        subject.compact(subject.revision());
        delete(subject, draw, 0, deleted);
        remedy(subject);

        assertThat(subject.akkadctl("alarm", "list").ok()).isEmpty();
        TestCluster cluster = subject.cluster();
        cluster.member(0).kill();
        cluster.start(0);
        assertStored(subject, draw, written, deleted);
        cluster.awaitSameHash(Subject.LIMIT);
    }

    /** The keys from the number {@code first} on, and no others, have their last acknowledged values. */
    private static void assertStored(Subject subject, Draw draw, int written, int first) {
        int keys = Math.min(written, draw.keys());
        assertThat(count(subject)).isEqualTo(keys - first);
        int page = Math.max(1, 4 * REQUEST_BYTES / (draw.keyBytes() + draw.valueBytes() + 32));
        for (int number = first; number < keys; ) {
            RangeRequest.Builder range = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(draw.key(number)))
                    .setRangeEnd(ByteString.copyFromUtf8(draw.key(Math.min(keys, number + page) - 1) + "\0"));
            List<KeyValue> found = subject.call(KvCalls.RANGE, range).getKvsList();
            assertThat(found.size()).as("the keys from number %d", number).isPositive();
            for (KeyValue kv : found) {
                int last = number + (written - 1 - number) / draw.keys() * draw.keys();
                assertThat(kv.getKey().toStringUtf8()).isEqualTo(draw.key(number++));
                assertThat(kv.getValue().equals(draw.value(last)))
                        .as("the value of put %d", last)
                        .isTrue();
            }
        }
    }

    /** Each peer would keep a sixteenth of its heap in the journal, which is more than the volume can spare. */
    @Test
    void theJournalOfAClusterGivesUpItsSpace() throws IOException {
        theManualsRemedyLeadsBack(new Draw(0, 32, 1024, 16, 1 << 19, 1, false, "java", 3));
    }

    @Test
    void aVolumeWithoutInodesRaisesTheAlarmAndLosesNothing() {
        Draw draw = new Draw(0, 448, 0, 16, 1 << 19, Integer.MAX_VALUE, false, "java", 1);
        try (TestCluster cluster = TestCluster.create(1);
                SmallVolume volume = mount(cluster, draw.mebibytes())) {
            FullDisk.under(cluster.member(0), volume, draw.driver());
            try (Subject subject = new Subject(cluster.started())) {
                volume.leaveInodes(false);

                int written = fill(subject, draw, 0);

                assertThat(volume.usableBytes()).as("far above the low mark").isGreaterThan(200 * FullDisk.MIB);
                assertStored(subject, draw, written, 0);
                volume.leaveInodes(true);
                remedy(subject);
                cluster.member(0).kill();
                cluster.start(0);
                assertStored(subject, draw, written, 0);
            }
        }
    }

    @Test
    void aFileThatCannotBeOpenedIsOpenedLater() {
        try (TestCluster cluster = TestCluster.of(1);
                Subject subject = new Subject(cluster)) {
            ClusterMember member = cluster.member(0);
            subject.put("before", "");
            limitDescriptors(member, 8);

            subject.put("meanwhile", "");
            Eventually.holds(
                    "the store waits", Subject.LIMIT, () -> member.log().contains("Too many open files"));
            limitDescriptors(member, 1024);

            compactAndDefragment(subject);
            assertThat(subject.keys()).containsOnlyKeys("before", "meanwhile");
        }
    }

    @Test
    void theReportedSizeIsThatOfTheFilesAlsoForTinyValues() throws IOException {
        try (TestCluster cluster = TestCluster.of(1);
                Subject subject = new Subject(cluster)) {
            subject.putMany("/registry/leases/", 50_000);
            compactAndDefragment(subject);

            try (Stream<Path> files = Files.walk(cluster.member(0).dataDirectory())) {
                long onDisk = files.filter(file -> file.toString().endsWith(".sst"))
                        .mapToLong(file -> file.toFile().length())
                        .sum();
                assertThat(cluster.client(0).status().getDbSize()).isCloseTo(onDisk, Percentage.withPercentage(2));
            }
        }
    }

    private static void limitDescriptors(ClusterMember member, int count) {
        Shell.run(Subject.LIMIT, Map.of(), List.of("prlimit", "--pid=" + member.pid(), "--nofile=" + count + ":"))
                .ok();
    }

    @Test
    void anExpiryThatDoesNotFitWaitsUntilItsKeysAreFewer() {
        Draw draw = new Draw(0, 128, 0, 1024, 1, Integer.MAX_VALUE, true, "java", 1);
        try (TestCluster cluster = TestCluster.create(1);
                SmallVolume volume = mount(cluster, draw.mebibytes())) {
            FullDisk.under(cluster.member(0), volume, draw.driver());
            try (Subject subject = new Subject(cluster.started())) {
                long lease = subject.grant(2);
                int written;
                try (Etcdctl.Running keepAlive =
                        cluster.etcdctl().start("lease", "keep-alive", Long.toHexString(lease))) {
                    written = fill(subject, draw, lease);
                    volume.leave(48 * FullDisk.MIB);
                    Eventually.holds(
                            "the member has noticed",
                            Subject.LIMIT,
                            () -> subject.akkadctl("alarm", "list").ok().contains("NOSPACE"));
                    assertThat(keepAlive.isAlive()).as(keepAlive.output()).isTrue();
                }
                Eventually.holds(
                        "the expiry waits",
                        Subject.LIMIT,
                        () -> cluster.member(0).log().contains("delete them in parts"));
                assertThat(subject.akkadctl("del", DATA, "--prefix").stderr()).contains("delete fewer keys at a time");
                assertThat(count(subject)).isEqualTo(written);

                delete(subject, draw, 0, written * 2 / 3);
                compactAndDefragment(subject);

                Eventually.holds("the lease expires", Subject.LIMIT, () -> count(subject) == 0);
            }
        }
    }

    /** The members with room must not commit a delete that the small one cannot store. */
    @Test
    void oneSmallVolumeAmongThreeComesBack() {
        Draw draw = new Draw(0, 128, 0, 1024, 1, Integer.MAX_VALUE, false, "java", 3);
        try (TestCluster cluster = TestCluster.create(3);
                SmallVolume volume = FullDisk.volume(cluster.member(2).dataDirectory(), draw.mebibytes())) {
            FullDisk.under(cluster.member(2), volume, draw.driver());
            try (Subject subject = new Subject(cluster.started())) {
                int written = fill(subject, draw, 0);
                cluster.awaitSameHash(Subject.LIMIT);

                delete(subject, draw, 0, written);
                remedy(subject);

                cluster.awaitSameHash(Subject.LIMIT);
                assertThat(subject.keys()).containsOnlyKeys("after");
                assertThat(cluster.member(2).log()).doesNotContain("waits for space");
            }
        }
    }

    @Test
    void aDirectoryInAnImagesLayerStartsAndTrimsItsJournal() throws IOException {
        try (TestCluster cluster = TestCluster.of(1);
                Subject subject = new Subject(cluster);
                SmallVolume upper = FullDisk.volume(cluster, cluster.directory().resolve("upper"))) {
            ClusterMember member = cluster.member(0);
            subject.put("seeded", "");
            member.kill();
            String mount = "cd \"$0\" && mkdir upper/files upper/work && mount -t overlay"
                    + " -o userxattr,lowerdir=\"$1\",upperdir=upper/files,workdir=upper/work"
                    + " none \"$1\" && cd \"$OLDPWD\" && shift && exec \"$@\"";
            member.tracedBy(Stream.concat(
                            upper.entering().stream(),
                            Stream.of(
                                    "sh",
                                    "-c",
                                    mount,
                                    cluster.directory().toString(),
                                    member.dataDirectory().toString()))
                    .toList());
            cluster.start(0);
            for (int i = 0; i < 80; i++) {
                subject.put("k", "v".repeat(1 << 20));
            }

            compactAndDefragment(subject);

            Eventually.holds("the journal is trimmed", Subject.LIMIT, () -> upper.usableBytes() > 390 * FullDisk.MIB);
            assertThat(subject.keys()).containsKey("seeded");
            assertThat(member.log()).doesNotContain("cannot clean up");
        }
    }

    private static SmallVolume mount(TestCluster cluster, int mebibytes) {
        return FullDisk.volume(cluster.member(0).dataDirectory(), mebibytes);
    }

    private static int fillBesideIdleConnections(Subject subject, Draw draw, long lease) throws IOException {
        ClusterMember member = subject.cluster().member(0);
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < draw.descriptors(); i++) {
                idle.add(new Socket(InetAddress.getLoopbackAddress(), member.clientPort()));
                idle.get(i)
                        .getOutputStream()
                        .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"
                                .getBytes(StandardCharsets.US_ASCII));
            }
            Eventually.holds(
                    "connections are refused",
                    Subject.LIMIT,
                    () -> member.log().contains("refusing client connections"));
            return fill(subject, draw, lease);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    /** Returns how many puts were acknowledged. */
    private static int fill(Subject subject, Draw draw, long lease) {
        int batch = Math.max(
                1,
                Math.min(Math.min(OPERATIONS_MAX, draw.keys()), REQUEST_BYTES / (draw.keyBytes() + draw.valueBytes())));
        for (int written = 0; ; written += batch) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = written; i < written + batch; i++) {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(ByteString.copyFromUtf8(draw.key(i)))
                        .setValue(draw.value(i))
                        .setLease(lease);
            }
            if (!passes(() -> subject.call(KvCalls.TXN, txn), EtcdError.NO_SPACE)) {
                return written;
            }
        }
    }

    /** In halves, as the refusal advises. */
    private static void delete(Subject subject, Draw draw, int from, int to) {
        DeleteRangeRequest.Builder range = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(draw.key(from)))
                .setRangeEnd(ByteString.copyFromUtf8(draw.key(to - 1) + "\0"));
        if (!passes(() -> subject.call(KvCalls.DELETE, range), EtcdError.NO_SPACE_TO_DELETE)) {
            assertThat(to - from).as("keys of a delete that was refused").isGreaterThan(1);
            delete(subject, draw, from, (from + to) / 2);
            compactAndDefragment(subject);
            delete(subject, draw, (from + to) / 2, to);
        }
    }

    /**
     * Until each member takes two writes in a row. One that is short of space lets one pass, and its alarm may arrive
     * only after the others have taken theirs.
     */
    private static void remedy(Subject subject) {
        Eventually.holds("the alarm stays away", Subject.LIMIT, () -> {
            compactAndDefragment(subject);
            subject.akkadctl("alarm", "disarm").ok();
            return IntStream.range(0, 2 * subject.cluster().size()).allMatch(i -> takesAPut(subject.cluster(), i / 2));
        });
    }

    private static boolean takesAPut(TestCluster cluster, int member) {
        try {
            cluster.client(member).execute(Action.Write.put("after", "v"), Subject.LIMIT);
            return true;
        } catch (CallFailedException e) {
            assertThat(e).hasMessageContaining(EtcdError.NO_SPACE.text());
            return false;
        }
    }

    private static void compactAndDefragment(Subject subject) {
        passes(() -> subject.compact(subject.revision()), EtcdError.COMPACTED);
        subject.akkadctl("defrag").ok();
    }

    private static boolean passes(Runnable call, EtcdError refusal) {
        try {
            call.run();
            return true;
        } catch (AssertionError e) {
            assertThat(e).hasMessageContaining(refusal.text());
            return false;
        }
    }

    private static long count(Subject subject) {
        ByteString prefix = ByteString.copyFromUtf8(DATA);
        return subject.call(
                        KvCalls.RANGE,
                        RangeRequest.newBuilder()
                                .setKey(prefix)
                                .setRangeEnd(Prefixes.end(prefix))
                                .setCountOnly(true))
                .getCount();
    }
}
