package dev.akkad.tools.backup.run;

import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Key;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Encrypted backups of a real member. */
@AlsoOnEtcd
@Group.Backup
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class EncryptionIT {
    private Subject subject;

    @BeforeEach
    void start() {
        subject = new Subject(TestCluster.of(1, "--bcrypt-cost=4"));
    }

    @AfterEach
    void stop() {
        subject.close();
    }

    @Test
    void nothingIsReadableAndAgeAloneOpensASnapshot() throws IOException {
        Key first = key("first");
        Key second = key("second");
        subject.akkadctl("user", "add", "confidential-user:password").ok();
        subject.put("confidential-key", "confidential-value");
        subject.backUpOnce(first.encryptTo(), second.encryptTo());
        subject.put("confidential-key-2", "confidential-value");
        subject.backUpOnce(first.encryptTo(), second.encryptTo());

        assertThat(objects())
                .hasSizeGreaterThan(2)
                .allSatisfy(text -> assertThat(text)
                        .startsWith("age-encryption.org/v1\n")
                        .doesNotContain("confidential", first.recipient()));
        assertThat(subject.assertRestorable(first.identity())).hasSize(1);
        subject.assertRestorable(second.identity());
        assertThat(akkadutl("backup", "verify", subject.target()).stderr()).contains("--identity");

        Path snapshot =
                subject.target().resolve(catalog().all(Kind.SNAPSHOT).last().toString());
        Path file = subject.cluster().directory().resolve("by-age.db");
        Shell.run(
                        Subject.LIMIT,
                        Map.of(),
                        List.of(
                                "bash",
                                "-o",
                                "pipefail",
                                "-c",
                                "\"$0\" --decrypt --identity \"$1\" \"$2\" | gunzip >\"$3\"",
                                Judges.age().toString(),
                                second.identity().toString(),
                                snapshot.toString(),
                                file.toString()))
                .ok();
        Subject.etcdutl(
                "snapshot",
                "restore",
                file,
                "--data-dir",
                subject.cluster().directory().resolve("by-etcdutl"));
        subject.restartFrom(file);
        assertThat(subject.keys()).isEqualTo(Map.of("confidential-key", "confidential-value"));
    }

    @Test
    void aTargetChangesToEncryptionAndToAnotherKeyButNeverBack() throws IOException {
        Key old = key("old");
        Key next = key("next");
        subject.put("k", "plain");
        subject.backUpOnce();
        for (String recipients : List.of(old.recipient(), old.recipient() + "," + next.recipient(), next.recipient())) {
            subject.put("k", recipients);
            assertThat(subject.backUpOnce("--encrypt-to", recipients))
                    .contains("generation 1 continues", "stored a snapshot");
        }
        assertThat(subject.assertRestorable(old.identity(), next.identity()))
                .singleElement()
                .asString()
                .contains("revisions 2 to 5");
        Map<Path, String> before = FileTree.hashes(subject.target());
        for (String flag : List.of("--debug=false", "--encrypt-to=")) {
            Shell.Result refused = subject.akkadctl("backup", "run", subject.target(), "--once", flag);
            assertThat(refused.stderr()).contains("--encrypt-to");
            assertThat(refused.exit()).isNotZero();
        }
        assertThat(FileTree.hashes(subject.target())).isEqualTo(before);

        subject.put("k", "");
        subject.backUpOnce(next.encryptTo(), "--full-interval=1ms", "--keep-changes=0s", "--keep-daily=0");

        assertThat(objects()).allSatisfy(text -> assertThat(text).startsWith("age-encryption.org/v1\n"));
        subject.assertRestorable(next.identity());
    }

    @Test
    void twoProgramsWithoutThePrivateKeyShareATargetAndUndoReadsIt() {
        Key key = key("only");
        Random random = new Random(1);
        List<RunningCommand> programs = Stream.of("20ms", "70ms")
                .map(interval -> new RunningCommand(
                        subject.cluster().endpoints(),
                        "backup",
                        "run",
                        subject.target(),
                        key.encryptTo(),
                        "--changes-interval",
                        interval))
                .toList();
        programs.forEach(program -> program.awaitOutput("generation 1"));
        Eventually.holds(
                "there is a snapshot",
                Subject.LIMIT,
                () -> akkadutl("backup", "list", subject.target()).exit() == 0);
        IntStream.range(0, 300).forEach(i -> subject.writeRandomly(random));
        long good = subject.put("app/a", "good");
        subject.deletePrefix("app/");
        subject.put("apple", "bystander");
        programs.forEach(
                program -> assertThat(program.stop()).as(program.output()).isZero());

        assertThat(subject.assertRestorable(key.identity())).hasSize(1);
        subject.akkadctl(
                        "undo",
                        "app/",
                        "--to-rev",
                        good,
                        "--from",
                        subject.target(),
                        "--identity",
                        key.identity(),
                        "--yes")
                .ok();
        assertThat(subject.keys()).containsEntry("app/a", "good").containsEntry("apple", "bystander");
    }

    @Test
    void aLostObjectIsNoticedWithoutThePrivateKey() throws IOException {
        Key key = key("only");
        for (int i = 0; i < 3; i++) {
            subject.put("k", "");
            subject.backUpOnce(key.encryptTo());
        }
        Files.delete(subject.target().resolve(Name.changes(1, 3).toString()));

        Shell.Result result = subject.akkadctl("backup", "run", subject.target(), "--once", key.encryptTo());

        assertThat(result.stderr()).contains("verification failed", "taking a snapshot");
        assertThat(akkadutl("hashkv", subject.restore("--identity", key.identity()))
                        .ok())
                .isEqualTo(subject.hash());
    }

    private Key key(String name) {
        return Key.in(subject.cluster().directory(), name);
    }

    private Catalog catalog() throws IOException {
        return new Catalog(new DirectoryStorage(subject.target()).list());
    }

    /** Those that are not empty. */
    private List<String> objects() throws IOException {
        List<String> texts = new ArrayList<>();
        for (Name name : catalog().all()) {
            texts.add(Files.readString(subject.target().resolve(name.toString()), StandardCharsets.ISO_8859_1));
        }
        texts.removeIf(String::isEmpty);
        return texts;
    }
}
