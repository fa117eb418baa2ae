package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.journal.JournalLogContract;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator moves another directory, whose files have the same names, into the place of an open one. */
final class ReplacedDirectoryTest {
    private static final String REPLACED = "was replaced while in use";

    @TempDir
    Path temp;

    private final List<String> told = new ArrayList<>();

    private DataDir founded(String name, boolean hasWalDir) throws IOException {
        DataDir dir = DataDir.open(
                temp.resolve(name + "/data"),
                hasWalDir ? temp.resolve(name + "/wal") : null,
                Fixtures.settings(LevelDriver.AUTO));
        dir.found(new Identity(1, 2, name));
        dir.onReplacement(told::add);
        return dir;
    }

    private static void put(TableStore store, long revision) throws IOException {
        KeyValue kv = new KeyValue(Bytes.utf8("k" + revision), revision, revision, 1, Bytes.utf8("value"), 0);
        store.putRevision(new Revision(revision, 0), false, KeyValueCodec.encode(kv));
        write(store, revision);
    }

    private static void write(TableStore store, long index) throws IOException {
        store.applied(index, 1);
        store.write(Objects.requireNonNull(store.seal()));
    }

    /** It has the segments that the running member keeps ahead, and deletes when it stops. */
    private void prepareOther(boolean hasWalDir) throws IOException {
        try (DataDir dir = founded("other", hasWalDir);
                TableStore store = dir.openStore();
                LevelJournal journal = dir.openJournal()) {
            for (int i = 1; i <= 5; i++) {
                put(store, i + 1);
                journal.append(JournalLogContract.records(i, i), 0);
            }
        }
        Path segments = temp.resolve("other/data/member/" + (hasWalDir ? "wal-dir/" : "") + "journal");
        FileTree.copy(segments.resolve("1"), segments.resolve("2"));
        Files.createFile(temp.resolve("other/data/" + RebuildFiles.NOTE));
    }

    private void append(DataDir own) throws IOException {
        own.openJournal().append(JournalLogContract.records(1, 1), 0);
        Path spare = new DataDirLayout(temp.resolve("own/data")).journal().resolve("2");
        Eventually.holds("the next segment is made", Duration.ofMinutes(1), () -> Files.exists(spare));
    }

    private void replace(Path own, Path other) throws IOException {
        Files.move(own, temp.resolve("old"));
        Files.move(other, own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "data/member"})
    void nothingThatAMemberDoesChangesTheNewcomer(String moved) throws IOException {
        prepareOther(false);
        Path data = temp.resolve("own/data");
        Map<Path, String> before;
        try (DataDir dir = founded("own", false);
                TableStore store = dir.openStore()) {
            put(store, 2);
            append(dir);
            replace(temp.resolve("own/" + moved), temp.resolve("other/" + moved));
            before = FileTree.hashes(data);

            RebuildFiles files = new RebuildFiles(data);
            assertThat(List.<ThrowingCallable>of(
                            () -> put(store, 3),
                            store::overflow,
                            () -> store.indexCacheStorage().orElseThrow().create(),
                            () -> store.indexCacheStorage().orElseThrow().delete(),
                            () -> dir.incoming(9),
                            () -> dir.adopt(9),
                            dir::letFrontsServe,
                            dir::openJournal,
                            dir::openStore,
                            dir::requireNotReplaced,
                            () -> files.mark("damaged", 1),
                            files::writeNote,
                            files::deleteNote))
                    .allSatisfy(call -> assertThatThrownBy(call).hasStackTraceContaining(REPLACED));
        }

        assertThat(FileTree.hashes(data)).isEqualTo(before);
        assertThat(told).singleElement().asString().contains(REPLACED);
    }

    @Test
    void aCommitWithoutRevisionsIsNotAppendedToTheCatalogOfACopy() throws IOException {
        Path data = temp.resolve("own/data");
        try (DataDir dir = founded("own", false);
                TableStore store = dir.openStore()) {
            FileTree.copy(data, temp.resolve("copy"));
            replace(data, temp.resolve("copy"));
            Map<Path, String> before = FileTree.hashes(data);

            store.put(Bucket.META, Bytes.utf8("a"), Bytes.utf8("b"));

            assertThatThrownBy(() -> write(store, 1)).hasMessageContaining(REPLACED);
            assertThat(FileTree.hashes(data)).isEqualTo(before);
        }
    }

    @Test
    void aJournalThatTakesThePlaceOfTheOwnIsLeftAlone() throws IOException {
        prepareOther(true);
        Path home;
        Map<Path, String> before;
        try (DataDir dir = founded("own", true)) {
            append(dir);
            home = temp.resolve("own/data/member/wal-dir").toRealPath();
            replace(home, temp.resolve("other/data/member/wal-dir").toRealPath());
            before = FileTree.hashes(home);

            assertThatThrownBy(dir::requireNotReplaced).hasMessageContaining(REPLACED);
        }

        assertThat(FileTree.hashes(home)).isEqualTo(before);
    }

    @Test
    void anIdleMemberOutlastsAnEmptyPlaceButCreatesNothingThere() throws IOException {
        Path data = temp.resolve("own/data");
        try (DataDir dir = founded("own", false)) {
            Files.move(data, temp.resolve("old"));

            dir.requireNotReplaced();

            assertThatThrownBy(() -> new RebuildFiles(data).writeNote()).hasMessageEndingWith("is gone");
        }
        assertThat(data).doesNotExist();
        assertThat(told).isEmpty();
    }
}
