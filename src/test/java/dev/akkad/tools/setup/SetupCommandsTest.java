package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Slow;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.member.peer.remote.PeerUrls;
import dev.akkad.server.Certificates;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.store.level.Directories;
import dev.akkad.tools.backup.storage.BackupFile;
import dev.akkad.tools.cli.Akkadctl;
import dev.akkad.tools.cli.Akkadutl;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
final class SetupCommandsTest {
    @TempDir
    private Path directory;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private int run(String command, String rest) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of(command, prod().toString()));
        Stream.of(rest.split(" ", -1)).filter(word -> !word.isEmpty()).forEach(words::add);
        PrintStream out = new PrintStream(output, true, UTF_8);
        return Akkadutl.run("akkadutl", words, new Io(InputStream.nullInputStream(), out, out, false));
    }

    private void succeeds(String command, String rest) throws InterruptedException {
        int code = run(command, rest);
        assertThat(code).as("%s", output).isZero();
    }

    private Path prod() {
        return directory.resolve("my prod");
    }

    private static ServerSettings settings(Path folder) {
        return ServerSettings.of(List.of("--config-file=" + folder.resolve("akkad.yml")), Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "n1",
                "n1=",
                "=a",
                "root=a",
                "Admin=a",
                "../n1=a",
                "n1=a N1=b",
                "n1=a n2=a",
                "n1=a:2379 n2=a:2380",
                "n1=https://a",
                "n1=a..b",
                "n1=10.0.0.256",
                "n1=10.0.1",
                "n1=010.0.0.1",
                "n1=0.0.0.0",
                "n1=[::]",
                "n1=[::1",
                "n1=a:0",
                "n1=a:65535",
                "n1=a,n2=b",
                "n1=a --backup relative",
                "n1=a --backup=",
                "n1=a --backup /mnt/a\nb",
                "n1=a --backup-hosts n1",
                "n1=a --backup /mnt/b --backup-hosts n2",
                "n1=a --s3-region r",
                "n1=a --backup s3://",
                "n1=a --witness /mnt/w",
                "n1=a n2=b n3=c --witness /mnt/w",
                "n1=a n2=b --witness=",
                "n1=a n2=b --witness relative",
                "n1=a n2=b --witness s3://",
                "n1=a n2=b --witness /mnt/w --s3-region r",
                "n1=a n2=b --witness /mnt/b/w --backup /mnt/b/",
                "n1=a n2=b --witness /mnt/x/.. --backup /mnt/b",
                "n1=a n2=b --witness s3://b/w --backup s3://b",
                "n1=a --valid-for 0s"
            })
    void aMistakeIsRefusedBeforeAnythingIsWritten(String words) throws InterruptedException {
        assertThat(run("init", words)).isEqualTo(Failure.BAD_ARGUMENTS);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aFolderWorksWhereverItIsPut() throws Exception {
        succeeds("init", "no=db1.example 010=fd00::2 n3=[fd00::3]:4000:5000 --backup /mnt/backup");
        succeeds("add-member", "n4=10.0.0.4");

        for (String name : List.of("no", "010", "n3", "n4")) {
            Path moved = Files.move(prod().resolve(name), directory.resolve(name));
            ServerSettings settings = settings(moved);
            assertThat(settings.name()).isEqualTo(name);
            assertThat(settings.warnings()).isEmpty();
            assertThat(settings.dataDir()).isEqualTo(moved.resolve("data"));
            assertThat(settings.peer().existing()).isFalse();
            assertThat(settings.peer().initialCluster().text()).contains("n4=https://10.0.0.4:2380");
            assertThat(settings.peer().initialCluster().text()).contains("n3=https://[fd00::3]:5000");
            assertThat(Certificates.open(settings.security())
                            .peer()
                            .dialsAs(PeerUrls.serverName(
                                    settings.peer().advertiseUrls().get(0).text())))
                    .isTrue();
            assertThat(settings.backup().isReadBy(name)).isEqualTo(name.equals("no"));
            assertThat(BackupFile.read(settings.backup().file()).target()).isEqualTo("/mnt/backup");
        }
    }

    @Test
    void otherFilesKeepTheirPathsRelativeToTheWorkingDirectory() throws IOException {
        Files.writeString(directory.resolve("akkad.yml"), "data-dir: data");

        assertThat(settings(directory).dataDir().toAbsolutePath())
                .isEqualTo(Path.of("data").toAbsolutePath());
    }

    @Test
    void onlyARenewalOverwritesAndOnlyCertificates() throws Exception {
        succeeds("init", "n1=a --backup /mnt/backup");
        succeeds("issue", "app");
        SortedMap<Path, String> before = FileTree.hashes(prod());

        assertThat(List.of(run("init", "n1=a"), run("issue", "app"), run("add-member", "n1=b")))
                .doesNotContain(0);
        assertThat(FileTree.hashes(prod())).isEqualTo(before);

        succeeds("renew", "");
        SortedMap<Path, String> changed = new TreeMap<>(FileTree.hashes(prod()));
        before.forEach(changed::remove);
        assertThat(changed.keySet())
                .map(file -> file.getFileName().toString())
                .containsExactlyInAnyOrder(
                        "cert.pem",
                        "cert.pem",
                        "server.pem",
                        "peer.pem",
                        "backup-client.pem",
                        "issued.tsv",
                        ".updated");
        for (String secret : List.of("backup.key", "authority/peers.key", "authority/clients.key")) {
            for (Path file : Directories.list(prod().resolve("n1"))) {
                assertThat(file)
                        .content()
                        .doesNotContain(
                                Files.readAllLines(prod().resolve(secret)).get(1));
            }
        }
    }

    @Test
    void aRenewalSignsNothingThatAnotherAuthorityHasIssued() throws Exception {
        succeeds("init", "n1=a");
        Files.copy(
                prod().resolve("n1/peer.pem"), prod().resolve("admin/cert.pem"), StandardCopyOption.REPLACE_EXISTING);
        SortedMap<Path, String> before = FileTree.hashes(prod());

        assertThat(run("renew", "")).isOne();
        assertThat(FileTree.hashes(prod())).isEqualTo(before);
    }

    @Test
    void theBackupDoesNotCreateATargetThatIsNotMounted() throws Exception {
        Path target = directory.resolve("unmounted");
        succeeds("init", "n1=127.0.0.1:1 --backup " + target);
        PrintStream out = new PrintStream(output, true, UTF_8);

        assertThat(Akkadctl.run(
                        "akkadctl",
                        List.of(
                                "backup",
                                "run",
                                "--once",
                                prod().resolve("n1/backup.yml").toString()),
                        Map.of(),
                        new Io(InputStream.nullInputStream(), out, out, false)))
                .isOne();
        assertThat(output.toString(UTF_8)).contains("is its volume mounted?");
        assertThat(target).doesNotExist();
    }
}
