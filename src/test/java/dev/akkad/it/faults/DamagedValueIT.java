package dev.akkad.it.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start reads no values. Whoever finds a damaged one later, the member exits and names the file. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
final class DamagedValueIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String VALUE = "a-value-that-will-be-damaged";
    private static final String LAST_SCRUB = "akkad_store_last_scrub_timestamp_seconds";

    /** One byte of {@link #VALUE} in its table. */
    private record Place(Path table, int offset) {
        void flip() throws IOException {
            try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
                file.seek(offset);
                int before = file.read();
                file.seek(offset);
                file.write(before ^ 1);
            }
        }
    }

    /** Stores {@link #VALUE} at revision 4. The defragmentation moves it to a sealed table, which no start reads. */
    private static Place store(TestCluster cluster) throws IOException {
        ClusterMember member = cluster.member(0);
        Etcdctl etcdctl = cluster.etcdctl();
        etcdctl.run("put", "other", "1").ok();
        etcdctl.run("put", "other", "2").ok();
        etcdctl.run("put", "key", VALUE).ok();
        etcdctl.run("compaction", "--physical", "3").ok();
        etcdctl.run("defrag").ok();
        Eventually.holds("the end of the copy", LIMIT, () -> member.log().contains("finished defragmenting"));
        try (Stream<Path> files = Files.list(member.dataDirectory().resolve("member/tables-0"))) {
            List<Path> tables =
                    files.filter(file -> file.toString().endsWith(".sst")).toList();
            assertThat(tables).hasSize(1);
            return new Place(
                    tables.get(0), Files.readString(tables.get(0), ISO_8859_1).indexOf(VALUE));
        }
    }

    private static void assertEndsNaming(ClusterMember member, Place damaged) {
        assertThat(member.awaitEnd(LIMIT)).isEqualTo(ExitCode.DISK);
        assertThat(member.log()).contains("table " + damaged.table() + " is damaged");
    }

    @Test
    @Tier.Check
    void isFoundWithoutAClientAndThenRefusedAtTheStartUntilItIsRepaired() throws IOException {
        try (TestCluster cluster = TestCluster.of(1)) {
            ClusterMember member = cluster.member(0);
            Place place = store(cluster);
            Path marker = place.table().resolveSibling("damaged");
            member.terminate(LIMIT);
            place.flip();

            cluster.launch(0);
            assertEndsNaming(member, place);
            assertThat(marker).exists();

            cluster.launch(0);
            assertEndsNaming(member, place);
            assertThat(member.log()).doesNotContain("keyspace open");

            place.flip();
            cluster.start(0);
            assertThat(cluster.etcdctl().run("get", "key", "--print-value-only").ok())
                    .isEqualTo(VALUE);
            assertThat(marker).doesNotExist();
        }
    }

    /** With {@code --prev-kv} the applying thread reads the value. */
    @ParameterizedTest
    @ValueSource(strings = {"get key", "put key new --prev-kv", "watch key --rev=4", "snapshot save", "defrag"})
    @Group.Disk
    @AsProcesses(inCheck = false)
    void isNeverServed(String command) throws IOException {
        try (TestCluster cluster = TestCluster.of(1)) {
            ClusterMember member = cluster.member(0);
            Place place = store(cluster);
            if (command.equals("defrag")) {
                cluster.etcdctl().run("put", "other", "3").ok();
                cluster.etcdctl().run("compaction", "--physical", "5").ok();
            }
            member.terminate(LIMIT); // watches read recent events from memory
            cluster.start(0);
            Eventually.holds("the first pass", LIMIT, () -> member.metric(LAST_SCRUB) > 0);
            place.flip();

            Path copy = cluster.directory().resolve("copy.db");
            String line = command.startsWith("snapshot") ? command + " " + copy : command;
            try (Etcdctl.Running client = cluster.etcdctl().start(line.split(" ", -1))) {
                assertEndsNaming(member, place);
                assertThat(client.output()).doesNotContain(VALUE.substring(1));
            }
            assertThat(copy).doesNotExist();
        }
    }
}
