package dev.akkad.it.faults;

import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.store.level.Directories;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.client.Rpcs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is left of a cluster of one whose store is damaged. */
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class SalvageIT {
    private final TestCluster cluster = TestCluster.of(1);
    private final Subject subject = new Subject(cluster);
    private final Path file = cluster.directory().resolve("salvaged.db");

    @AfterEach
    void stop() {
        subject.close();
    }

    @Test
    void noFlippedByteOfACompactedRecordStopsAnything() throws IOException {
        subject.put("k", "compacted");
        subject.put("k", "current");
        subject.compact(subject.put("other", "intact"));
        Eventually.holds("the removal is stored", Subject.LIMIT, () -> {
            StatusResponse status = subject.call(Rpcs.MaintenanceCalls.STATUS, StatusRequest.newBuilder());
            return status.getDbSizeInUse() < status.getDbSize();
        });
        String hash = subject.hash();
        Path table = stopAndFindTable();
        byte[] intact = Files.readAllBytes(table);

        for (int at = 0; at < indexOf(intact, "compacted") + "compacted".length() + 13; at++) {
            flip(table, intact, at);
            assertThat(akkadutl("hashkv", cluster.member(0).dataDirectory()).ok())
                    .as("byte %d", at)
                    .isEqualTo(hash);
        }

        cluster.start(0);
        subject.put("later", "");
        subject.akkadctl("defrag").ok();
        assertThat(subject.keys()).isEqualTo(Map.of("k", "current", "other", "intact", "later", ""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyKeyIsNamedAndNoOldValuePassesForTheCurrentOne(boolean isSealed) throws IOException {
        subject.put("garbage", "");
        subject.compact(subject.put("garbage", "kept"));
        List.of("first", "MIDDLE", "last").forEach(value -> subject.put("history", value));
        List.of("outdated", "NEWEST").forEach(value -> subject.put("lost", value));
        subject.put("other", "intact");
        if (isSealed) {
            subject.akkadctl("defrag").ok();
        }
        Path table = stopAndFindTable();
        for (String value : List.of("MIDDLE", "NEWEST")) {
            byte[] bytes = Files.readAllBytes(table);
            flip(table, bytes, indexOf(bytes, value));
        }
        assertThat(akkadutl("snapshot", "save", cluster.member(0).dataDirectory(), file)
                        .stderr())
                .contains("is damaged");

        assertThat(salvage().lines().filter(line -> line.startsWith("left out")))
                .containsExactly(
                        "left out \"history\" at revision 4: a later version is damaged",
                                "left out \"history\" at revision 5: damaged",
                        "left out \"lost\" at revision 7: a later version is damaged",
                                "left out \"lost\" at revision 8: damaged");

        assertThat(subject.keys()).isEqualTo(Map.of("garbage", "kept", "history", "last", "other", "intact"));
    }

    @Test
    void aZeroedSectorOfTheOpenTableIsNamedByItsRevision() throws IOException {
        for (int i = 0; i < 40; i++) {
            subject.put("k" + i % 10, "v" + i);
        }
        Path table = stopAndFindTable();
        byte[] bytes = Files.readAllBytes(table);
        Arrays.fill(bytes, 512, 1024, (byte) 0);
        Files.write(table, bytes);

        assertThat(salvage()).contains("left out unknown keys at or after revision", "unreadable places: 1");

        assertThat(subject.keys())
                .hasSize(10)
                .allSatisfy((key, value) -> assertThat(value).isEqualTo("v3" + key.substring(1)));
    }

    /** Restores the member from it, and returns the report. */
    private String salvage() {
        Shell.Result saved = akkadutl("snapshot", "save", cluster.member(0).dataDirectory(), file, "--salvage");
        saved.ok();
        subject.restartFrom(file);
        return saved.stderr();
    }

    private Path stopAndFindTable() throws IOException {
        cluster.member(0).terminate(Subject.LIMIT);
        List<Path> tables = Directories.named(cluster.member(0).dataDirectory().resolve("member/tables-0"), ".*\\.sst");
        assertThat(tables).hasSize(1);
        return tables.get(0);
    }

    private static int indexOf(byte[] bytes, String text) {
        return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
    }

    private static void flip(Path file, byte[] intact, int at) throws IOException {
        byte[] flipped = intact.clone();
        flipped[at] ^= 1;
        Files.write(file, flipped);
    }
}
