package dev.akkad.tools.cli.utl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.akkad.it.cluster.Shell;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.RestoreCheck;
import dev.akkad.tools.backup.TestWorkspace;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import dev.akkad.tools.backup.storage.ReadOnlyStorage;
import dev.akkad.tools.backup.storage.Storage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rehearses on copies of the released backups. Each rehearsal must leave its backup as it was, and no file behind. */
final class RehearsalTest {
    private static final Path SAMPLES = Path.of("src/test/resources/released-backups");

    /** It opens the sample "owned", and the plain ones ignore it. */
    private static final String KEY = "--identity=" + SAMPLES.resolve("encrypted/sample.key");

    @TempDir
    private Path root;

    private Path backup;
    private Path work;

    @BeforeEach
    void prepare() throws IOException {
        backup = root.resolve("backup");
        work = Files.createDirectory(root.resolve("work"));
    }

    /** The samples have compactions before and after their snapshots, a raised revision, and two generations. */
    @ParameterizedTest
    @CsvSource({"format-1, 11, 2", "format-1-indexed, 7, 1", "c37a5dea, 442, 1", "owned, 2000000001, 2"})
    void theNewestRevisionIsRestoredAndHasTheClustersHash(String sample, long revision, long generation)
            throws IOException {
        copy(sample);

        assertThat(rehearse(backup, KEY).ok())
                .startsWith("restored revision " + revision + " of generation " + generation + ",")
                .contains("\nchecked: the snapshot has the cluster's own hash at revision ");
    }

    @Test
    void aReadOnlyEncryptedBackupIsNamedByItsFileAndNeedsItsKey() throws IOException {
        copy("12081054");
        for (Path path : files().keySet()) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("r-x------"));
        }
        Path file = Files.writeString(root.resolve("backup.yml"), "target: backup\nendpoints: 127.0.0.1:1\n");

        assertThat(rehearse(file, "--identity", SAMPLES.resolve("12081054/sample.key"))
                        .ok())
                .contains("revision 74 of generation 1, with 36 keys", "state is of 2026-12-31T15:58:15.344Z, ")
                .contains(
                        "last saw its cluster at 2026-12-31T15:58:15.344Z",
                        "not checked: the cluster's own hash after that");
        assertFails(rehearse(file), "--identity");
    }

    @Test
    void anEarlierStateIsChosenAsForARestore() throws IOException {
        copy("format-1");

        assertThat(rehearse(backup, "--generation=1").ok()).startsWith("restored revision 8 of generation 1,");
        assertThat(rehearse(backup, "--rev=5").ok()).startsWith("restored revision 5 of generation 1,");
        assertThat(rehearse(backup, "--time=2026-12-28T00:22:56.929Z").ok()).startsWith("restored revision 8 ");
        assertFails(rehearse(backup, "--rev=9"), "revision 9 is not in the backup");
    }

    @Test
    void jsonHasTheAgesOfTheChosenGeneration() throws IOException {
        copy("owned");
        Instant seen = Instant.ofEpochMilli(1798778842175L);
        long least = Math.max(0, Duration.between(seen, Instant.now()).toSeconds());

        Map<String, String> report =
                fields(rehearse(backup, KEY, "--generation=1", "-w", "json").ok());

        assertThat(report)
                .containsEntry("generation", "1")
                .containsEntry("revision", "3")
                .containsEntry("time", "2027-01-01T04:47:22.150Z")
                .containsEntry("lastSeen", seen.toString())
                .containsEntry("loss", "null")
                .containsKeys("keys", "ageSeconds", "openSeconds", "checked", "notChecked");
        assertThat(Long.parseLong(report.get("lastSeenAgeSeconds")))
                .isBetween(
                        least, Math.max(0, Duration.between(seen, Instant.now()).toSeconds()));
        assertThat(Double.parseDouble(report.get("restoreSeconds"))).isPositive();
    }

    @Test
    void aBackupThatHasLostItsEndFailsAfterReportingWhatIsLeft() throws IOException {
        copy("owned");
        Files.delete(backup.resolve(Name.changes(1, 3).toString()));

        Shell.Result result = rehearse(backup, KEY, "--generation=1");

        assertThat(result.stdout()).startsWith("restored revision 2 ");
        assertThat(result.stderr()).contains("lost its end: generation 1 lacks the changes of revisions 3 to 3");
        assertThat(result.exit()).isOne();
    }

    @Test
    void damagedChangesFail() throws IOException {
        copy("c37a5dea");
        Path changes = backup.resolve(Name.changes(1, 219).toString());
        byte[] bytes = Files.readAllBytes(changes);
        bytes[bytes.length - 6] ^= 1;
        Files.write(changes, bytes);

        assertFails(rehearse(backup), Name.changes(1, 219) + " is damaged");
    }

    @Test
    void aSnapshotThatRestoresButLacksTheClustersHashFails() throws IOException {
        copy("format-1");
        changeRecordedHash(hash -> hash.setHash(hash.getHash() + 1));

        Tools.akkadutl("backup", "restore", backup, root.resolve("out.db")).ok();
        assertFails(rehearse(backup), "differs from the cluster's hash at revision 10");
    }

    @Test
    void aHashFromBeforeACompactionIsReportedAsNotChecked() throws IOException {
        copy("format-1");
        changeRecordedHash(hash -> hash.setCompactRevision(5));

        assertThat(rehearse(backup).ok())
                .contains("not checked: the cluster's own hash, because a compaction")
                .doesNotContain("the snapshot has the cluster's own hash");
    }

    /** The hashes are those that the cluster gave at the revisions 4 and 5. */
    @Test
    void restoredDataWithAnotherHashOrRevisionFailTheCheck() throws IOException {
        copy("format-1");
        Repository repository = new Repository(new DirectoryStorage(backup));
        Replay replay = new Replay(repository, repository.catalog(), new TestWorkspace(work));
        Points.Point point = new Points(repository, replay.catalog(), 1).at(5);
        HashKVResponse.Builder hash =
                HashKVResponse.newBuilder().setCompactRevision(-1).setHashRevision(5);

        assertThat(RestoreCheck.of(replay, point, hash.setHash(772570365).build())
                        .clusterHashAt())
                .hasValue(4);
        for (long revision : List.of(4L, 5L)) {
            HashKVResponse wrong =
                    hash.setHash(1662700350).setHashRevision(revision).build();
            assertThatThrownBy(() -> RestoreCheck.of(replay, point, wrong))
                    .hasMessageContaining("differ from revision 5 of the backup");
        }
    }

    @Test
    void theViewOfTheStorageRefusesEveryChange() throws IOException {
        copy("owned");
        Map<Path, String> before = files();

        try (Storage view = new ReadOnlyStorage(new DirectoryStorage(backup))) {
            assertThatThrownBy(() -> view.create("new", out -> {})).hasMessageContaining("only reads");
            assertThatThrownBy(() -> view.delete("akkad-backup")).hasMessageContaining("only reads");
            assertThatThrownBy(() -> view.abortUploads(Instant.now(), name -> true))
                    .hasMessageContaining("only reads");
        }
        assertThat(files()).isEqualTo(before);
    }

    private Shell.Result rehearse(Object... arguments) throws IOException {
        Map<Path, String> before = files();
        Shell.Result result =
                Tools.akkadutl(Stream.concat(Stream.of("backup", "rehearse", "--work-dir", work), Stream.of(arguments))
                        .toArray());
        assertThat(files()).isEqualTo(before);
        assertThat(work).isEmptyDirectory();
        return result;
    }

    private static void assertFails(Shell.Result result, String cause) {
        assertThat(result.stderr()).contains(cause);
        assertThat(result.stdout()).isEmpty();
        assertThat(result.exit()).isOne();
    }

    private void copy(String sample) throws IOException {
        Path source = SAMPLES.resolve(sample).resolve("backup");
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, backup.resolve(source.relativize(file)));
            }
        }
    }

    /** A directory's time also shows a file that was created and deleted again. */
    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new HashMap<>();
        try (Stream<Path> paths = Files.walk(backup)) {
            for (Path path : paths.toList()) {
                String bytes = Files.isDirectory(path) ? "" : HexFormat.of().formatHex(Files.readAllBytes(path));
                files.put(path, Files.getLastModifiedTime(path) + " " + bytes);
            }
        }
        return files;
    }

    private void changeRecordedHash(UnaryOperator<HashKVResponse.Builder> change) throws IOException {
        Repository repository = new Repository(new DirectoryStorage(backup));
        Name snapshot = repository.catalog().newest(Name.Kind.SNAPSHOT).orElseThrow();
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        Header header = repository.read(snapshot, content);
        repository.storage().delete(snapshot.toString());
        Header.Builder changed = header.toBuilder().setHash(change.apply(header.getHash().toBuilder()));
        repository.create(snapshot, changed.build(), content::writeTo);
    }

    private static Map<String, String> fields(String json) throws IOException {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            assertThat(parser.nextToken()).isEqualTo(JsonToken.START_OBJECT);
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                fields.put(name, parser.getText());
                parser.skipChildren();
            }
        }
        return fields;
    }
}
