package dev.akkad.tools.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DirectoryWitnessTest {
    private static final String FOLDER = "00000000000000ab";
    private static final String MARKER = FOLDER + "/0-marker";
    private static final String CLAIM = FOLDER + "/7";

    @TempDir
    Path root;

    private WitnessStore open(Path target, Path... others) {
        return new ThreadedWitness(new DirectoryWitness(target, List.of(others)), 4, Duration.ofMinutes(1));
    }

    private WitnessStore marked() {
        WitnessStore store = open(root);
        store.createFolder(FOLDER).join();
        store.create(MARKER, "marker").join();
        return store;
    }

    @Test
    void aRaceHasOneWinnerAndLeavesNothingElse() throws IOException {
        WitnessStore store = marked();
        Files.createFile(Files.createDirectory(root.resolve("lost+found")).resolve("other"));
        assertThat(store.read(CLAIM).join()).isEmpty();

        List<CompletableFuture<Boolean>> race = IntStream.range(0, 8)
                .mapToObj(i -> store.create(CLAIM, "m" + i))
                .toList();
        List<Boolean> won = race.stream().map(CompletableFuture::join).toList();

        assertThat(won).containsOnlyOnce(true);
        assertThat(store.read(CLAIM).join()).contains("m" + won.indexOf(true));
        assertThat(store.list().join()).containsExactlyInAnyOrder(MARKER, CLAIM);
        assertThat(Directories.list(root.resolve(FOLDER))).hasSize(2);
    }

    @Test
    void aClaimCreatesNothingWithoutTheMarker() {
        WitnessStore store = open(root);
        assertThatThrownBy(store.create(CLAIM, "m")::join).hasMessageContaining("0-marker: no such file");
        assertThat(root).isEmptyDirectory();

        store.createFolder(FOLDER).join();
        assertThatThrownBy(store.create(CLAIM, "m")::join).hasMessageContaining("0-marker: no such file");
        assertThat(root.resolve(FOLDER)).isEmptyDirectory();
    }

    @Test
    void aMissingWitnessIsNeitherEmptyNorCreated() {
        WitnessStore store = open(root.resolve("unmounted"));

        assertThatThrownBy(store.list()::join).hasMessageContaining("no such file");
        assertThatThrownBy(store.read(CLAIM)::join).hasMessageContaining("no such file");
        assertThatThrownBy(store.createFolder(FOLDER)::join).hasMessageContaining("no such file");
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void whoeverMayUseTheWitnessMayUseItsObjects() throws IOException {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwx---"));
        marked();

        assertThat(Files.getPosixFilePermissions(root.resolve(FOLDER))).isEqualTo(Files.getPosixFilePermissions(root));
        assertThat(Files.getPosixFilePermissions(root.resolve(MARKER)))
                .isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
    }

    @ParameterizedTest
    @CsvSource({"2775, 775", "3770, 1770", "1777, 1777"})
    void aFolderGetsNoBitThatSystemdForbids(String ofWitness, String ofFolder) throws IOException {
        Files.setAttribute(root, "unix:mode", Integer.parseInt(ofWitness, 8));
        marked();

        assertThat(Directories.list(root)).containsExactly(root.resolve(FOLDER));
        assertThat(Integer.toOctalString((int) Files.getAttribute(root.resolve(FOLDER), "unix:mode") & 07777))
                .isEqualTo(ofFolder);
    }

    @Test
    void aLinkIntoTheDataIsRefused() throws IOException {
        Path data = Files.createDirectory(root.resolve("data")).toRealPath();

        assertThatThrownBy(open(Files.createSymbolicLink(root.resolve("link"), data), data)
                        .list()::join)
                .hasMessageContaining("overlaps " + data);
    }

    /** Opening a named pipe blocks as a hung mount does. */
    @Test
    void requestsEndWhileTheStorageHangsAndAreNotSentLater() throws Exception {
        marked();
        Path pipe = root.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        WitnessStore store = new ThreadedWitness(new DirectoryWitness(root, List.of()), 1, Duration.ofMillis(200));

        assertThatThrownBy(store.read("pipe")::join).hasMessageContaining("does not answer");
        assertThat(Stream.generate(() -> store.create(CLAIM, "m"))
                        .limit(2L * ThreadedWitness.WAITING_MAX)
                        .toList())
                .allSatisfy(
                        write -> assertThatThrownBy(write::join).hasMessageFindingMatch("does not answer|too many"));

        Files.writeString(pipe, "");
        Eventually.holds(
                "it answers again",
                () -> store.list().handle((names, failure) -> failure == null).join());
        assertThat(root.resolve(CLAIM)).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ext4 rw |",
                "nfs4 rw,lookupcache=pos |",
                "nfs rw,lookupcache=none |",
                "nfs4 rw,hard | lacks the option lookupcache=positive",
                "nfs rw,nocto,lookupcache=pos | has the option nocto",
                "nfs4 softreval,lookupcache=pos | has the option softreval",
                "cifs rw | has the type cifs"
            })
    void theInnermostAndLastMountDecides(String mount, @Nullable String flaw) {
        String table = """
            auto /mnt/a\\040b autofs rw 0 0
            nas:/w /mnt/a\\040b %s 0 0
            nas:/x /mnt/a\\040b/wit nfs rw 0 0
            nas:/root / nfs rw 0 0
            """.formatted(mount);

        assertThat(Mounts.objection(Path.of("/mnt/a b/witness"), table))
                .isEqualTo(Optional.ofNullable(flaw)
                        .map(text -> "the mount /mnt/a b " + text + ", so its cache could hide a claim"));
    }
}
