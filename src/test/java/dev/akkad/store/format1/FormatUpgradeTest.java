package dev.akkad.store.format1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.LoggedLines;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.store.DataDir;
import dev.akkad.store.Fixtures;
import dev.akkad.store.OfflineStore;
import dev.akkad.store.OpenDirectory;
import dev.akkad.store.Released;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.IdentityFile;
import dev.akkad.store.directory.JournalHome;
import dev.akkad.store.journal.JournalDamagedException;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.JournalMark;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.state.TableView;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FormatUpgradeTest {
    private static final Released SMALL = new Released("31d0aa7", "stopped");

    private static final long PLENTY = Long.MAX_VALUE / 2;
    private static final long RECEIVED = 9_000;
    private static final String PROGRESS = " \\d+ of \\d+ MiB of .*";

    @TempDir
    Path temp;

    @RegisterExtension
    final LoggedLines logged = new LoggedLines(FormatUpgrade.class);

    private Path data;
    private Path member;

    @BeforeEach
    void name() {
        data = temp.resolve("data");
        member = data.resolve("member");
    }

    /** Index and term of the store, a hash of each of its other records, and one of each record of the journal. */
    private record Contents(long index, long term, List<Integer> store, List<Integer> journal) {
        static Contents of(Path directory) throws IOException {
            try (OfflineStore offline = new OfflineStore(directory)) {
                List<Integer> journal = new ArrayList<>();
                offline.replay(record -> journal.add(record.hashCode()));
                DataDirLayout layout = new DataDirLayout(directory);
                IdentityFile identity = IdentityFile.read(layout);
                if (identity.isFormat1()) {
                    return of(new Format1View(layout.format1Store()), journal);
                }
                try (Tables tables = Tables.open(layout.store(identity.store()), TableSettings.STANDARD)) {
                    return of(new TableView(tables.view()), journal);
                }
            }
        }

        private static Contents of(StoreView view, List<Integer> journal) throws IOException {
            try (view) {
                List<Integer> store = new ArrayList<>();
                while (view.next()) {
                    add(store, view.key(), view.value());
                }
                return new Contents(view.meta().index(), view.meta().term(), store, journal);
            }
        }

        static void add(List<Integer> hashes, byte[] key, byte[] value) {
            if (!StoreFormat.isMetaKey(key)) {
                hashes.add(List.of(Bytes.wrap(key), Bytes.wrap(value)).hashCode());
            }
        }
    }

    private static DataDir.Settings settings(LongSupplier usableBytes) {
        return new DataDir.Settings(
                Fixtures.small(LevelDriver.AUTO),
                new TableSettings(256 * 1024, true),
                new SpaceGuard.Marks(0, 0, 0),
                usableBytes,
                true);
    }

    private static void start(Path directory, Path walDir) throws IOException {
        try (DataDir dir = DataDir.open(directory, walDir, settings(() -> PLENTY))) {
            dir.openJournal().close();
            dir.openStore().close();
        }
    }

    /** As {@code --wal-dir} of format 1 left it. */
    private static void moveJournal(Path directory, Path walDir) throws IOException {
        JournalHome.prepare(new DataDirLayout(directory), walDir).close();
        Directories.delete(directory.resolve("member/journal"));
    }

    private static List<String> names(Path directory) throws IOException {
        return Directories.list(directory).stream()
                .map(path -> path.getFileName().toString())
                .toList();
    }

    private static List<Released> ofFormat1() throws IOException {
        return Released.all().stream()
                .filter(released -> List.of("31d0aa7", "5741763", "92202e4").contains(released.release()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("ofFormat1")
    @Group.Units
    void theNewStoreHoldsWhatLevelDbReadsFromTheOldOneAndTheLogIsKept(Released released) throws IOException {
        Path copy = released.unpackTo(temp.resolve("copy")).resolve("member/store-0");
        List<Integer> stored = new ArrayList<>();
        try (DB db = LevelDriver.AUTO.factory(copy).open(copy.toFile(), new Options());
                DBIterator records = db.iterator()) {
            records.seekToFirst();
            records.forEachRemaining(record -> Contents.add(stored, record.getKey(), record.getValue()));
        }
        Contents before = Contents.of(released.unpackTo(data));

        start(data, null);

        assertThat(Contents.of(data)).isEqualTo(before);
        assertThat(before.store()).isNotEmpty().isEqualTo(stored);
        assertThat(before.journal()).isNotEmpty();
        assertThat(logged.all())
                .filteredOn(line -> !line.matches(".*" + PROGRESS))
                .containsExactly(
                        "migrating " + data + " to format 2; afterwards earlier releases cannot open it",
                        "migration: copying " + stored.size() + " records of " + member.resolve("store-0"),
                        "migrated " + data + " to format 2");
        assertThat(names(data)).containsExactly("member");
        assertThat(names(member))
                .filteredOn(name -> !name.equals("reserve"))
                .containsExactly("history", "identity", "journal", "journal.mark", "lock", "snap", "tables-0", "wal");
        assertThat(Directories.list(member.resolve("journal"))).allMatch(Files::isDirectory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"inside", "same", "no flag", "other"})
    void theJournalEndsUpInTheWalDir(String was) throws IOException {
        Contents before = Contents.of(SMALL.unpackTo(data));
        Path wal = temp.resolve("wal");
        if (!was.equals("inside")) {
            moveJournal(data, was.equals("other") ? temp.resolve("other") : wal);
        }

        start(data, was.equals("no flag") ? null : wal);

        assertThat(Contents.of(data)).isEqualTo(before);
        assertThat(member.resolve("journal")).doesNotExist();
        assertThat(member.resolve("wal-dir/journal/0").toRealPath()).startsWith(wal);
        assertThat(Directories.list(member.resolve("wal-dir/journal"))).allMatch(Files::isDirectory);
    }

    @Test
    void aReceivedSnapshotCanStillBeAdopted() throws IOException {
        Contents snapshot = Contents.of(SMALL.unpackTo(data));
        Files.move(member.resolve("store-0"), member.resolve("incoming-" + RECEIVED));
        for (String other : List.of("store-5", "store-3", "incoming-4", "incoming-9999.part")) {
            Files.createDirectory(member.resolve(other));
        }

        try (DataDir dir = DataDir.open(data, settings(() -> PLENTY))) {
            assertThat(names(member))
                    .filteredOn(name -> name.contains("-"))
                    .containsExactly("received-" + RECEIVED, "tables-5");
            dir.adopt(RECEIVED);
        }

        assertThat(Contents.of(data)).isEqualTo(snapshot);
    }

    @Test
    void aDirectoryThatWasNeverUsedStaysUnused() throws IOException {
        SMALL.unpackTo(data);
        Directories.delete(member.resolve("journal"));
        Directories.delete(member.resolve("store-0"));
        Files.createDirectory(member.resolve("store-0"));
        JournalMark.create(member.resolve("journal.mark"));

        try (DataDir dir = DataDir.open(data, settings(() -> PLENTY))) {
            assertThat(dir.identity().orElseThrow().name()).isEqualTo("a1");
            assertThat(dir.isUnused()).isTrue();
        }
        start(data, null);

        assertThat(Contents.of(data)).isEqualTo(new Contents(0, 0, List.of(), List.of()));
    }

    @Test
    void tooLittleRoomIsSaidAndWhatIsAskedForSuffices() throws IOException {
        Map<Path, String> before = FileTree.hashes(SMALL.unpackTo(data));
        long[] needed = {0};

        assertThatThrownBy(() -> DataDir.open(data, temp.resolve("wal"), settings(() -> 1000)))
                .hasMessageMatching("cannot migrate .*no space left.* 1000 bytes usable \\(needed: \\d+\\);"
                        + " the previous release can still use it")
                .satisfies(e -> needed[0] = Long.parseLong(e.getMessage().replaceAll(".*needed: |\\).*", "")));

        assertThat(FileTree.hashes(data)).isEqualTo(before);
        start(data, null);
        assertThat(FileTree.bytes(member.resolve("tables-0"))).isBetween(needed[0] * 9 / 10, needed[0]);
    }

    @Test
    void aDiskThatFillsUpMeanwhileLeavesFormat1AsItWas() throws IOException {
        Map<Path, String> before = FileTree.hashes(SMALL.unpackTo(data));

        assertThatThrownBy(() ->
                        DataDir.open(data, settings(() -> Files.exists(member.resolve("store-0.part")) ? 1 : PLENTY)))
                .hasMessageMatching("cannot migrate .*no space left.*");

        assertThat(FileTree.hashes(data)).isEqualTo(before);
    }

    @Test
    void aCopyThatReadsBackDifferentlyIsNotCommitted() throws IOException {
        SMALL.unpackTo(data);
        Map<Path, String> before = FileTree.hashes(member.resolve("journal"));
        // This file is deleted between hashing and copying; from then on the old store lacks its last batch.
        Path partial = Files.createFile(member.resolve("identity.tmp"));
        LongSupplier losing = () -> {
            try {
                if (Files.notExists(partial)) {
                    Files.write(member.resolve("store-0/000006.log"), new byte[0]);
                }
                return PLENTY;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };

        assertThatThrownBy(() -> DataDir.open(data, settings(losing))).hasMessageContaining("reads back as");

        assertThat(DataDir.isFormat1(data)).isTrue();
        assertThat(names(member)).containsExactly("identity", "journal", "journal.mark", "lock", "reserve", "store-0");
        assertThat(FileTree.hashes(member.resolve("journal"))).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"store-0", "journal"})
    void damageIsReportedAndLeftAsItIs(String database) throws IOException {
        SMALL.unpackTo(data);
        FileTree.flipByteInTheMiddle(member.resolve(database).resolve("000005.sst"));
        Map<Path, String> before = FileTree.hashes(data);

        assertThatThrownBy(() -> start(data, null))
                .isInstanceOf(DamagedException.class)
                .hasMessageContaining(database);

        assertThat(FileTree.hashes(data)).isEqualTo(before);
    }

    /** Writes segments, some of them into the history, and replaces the store. */
    private static void goOn(Path directory) throws IOException {
        try (DataDir dir = DataDir.open(directory, settings(() -> PLENTY));
                LevelJournal journal = dir.openJournal()) {
            for (long index = RECEIVED; index < RECEIVED + 6; index++) {
                Bytes payload = OpenDirectory.payload(index, 40_000);
                journal.append(List.of(new JournalLog.Record(journal.lastSequence() + 1, index, payload)), index - 3);
            }
            Tables.create(directory.resolve("member/received-" + RECEIVED));
            dir.adopt(RECEIVED);
            Tables.create(directory.resolve("member/received-" + 2 * RECEIVED));
        }
    }

    @Test
    void aBackupOfFormat1CopiedOverTheMigratedDirectoryIsMigratedAlone() throws IOException {
        Contents backup = Contents.of(SMALL.unpackTo(data));
        goOn(data);
        assertThat(member.resolve("history/0")).exists();

        assertThat(Contents.of(SMALL.unpackTo(data))).isEqualTo(backup);
        start(data, null);

        assertThat(Contents.of(data)).isEqualTo(backup);
        assertThat(logged.all()).anyMatch(line -> line.matches("deleted .*/tables-9000.*/history/0.*"));
        assertThat(names(member)).filteredOn(name -> name.contains("-")).containsExactly("tables-0");
    }

    @Test
    void aBackupOfFormat1IsNotJoinedWithTheNewerJournalInAWalDir() throws IOException {
        start(SMALL.unpackTo(data), temp.resolve("wal"));
        goOn(data);
        SMALL.unpackTo(data);
        Map<Path, String> before = FileTree.hashes(temp);

        assertThatThrownBy(() -> start(data, null))
                .isInstanceOf(JournalDamagedException.class)
                .hasMessageContaining("is of format 1, but the journal in");

        assertThat(FileTree.hashes(temp)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Group.Units
    void aBackupOfFormat2ThatDoesNotFitTheWalDirIsRefusedWithNothingDeleted(boolean isMigrated) throws IOException {
        Path backup = SMALL.unpackTo(temp.resolve("backup"));
        goOn(backup);
        moveJournal(SMALL.unpackTo(data), temp.resolve("wal"));
        if (isMigrated) {
            start(data, null);
        }
        Fixtures.copy(backup, data);
        Map<Path, String> before = FileTree.hashes(temp);

        assertThatThrownBy(() -> start(data, null)).isInstanceOf(JournalDamagedException.class);

        assertThat(FileTree.hashes(temp)).isEqualTo(before);
    }

    @Test
    void eachPassLogsItsProgress() throws IOException {
        TableSettings tiny = new TableSettings(16 * 1024, true);
        DataDir.Settings usual = settings(() -> PLENTY);
        DataDir.open(SMALL.unpackTo(data), new DataDir.Settings(usual.journal(), tiny, usual.marks(), null, false))
                .close();

        for (String pass : List.of("read", "copied", "verified")) {
            assertThat(logged.all()).anyMatch(line -> line.matches("migration: " + pass + PROGRESS));
        }
    }

    @Test
    void aBackupOfFormat2CopiedOverFormat1IsOpenedAlone() throws IOException {
        Path backup = SMALL.unpackTo(temp.resolve("backup"));
        goOn(backup);
        new Released("5741763", "stopped").unpackTo(data);

        Fixtures.copy(backup, data);
        start(data, null);

        assertThat(Contents.of(data)).isEqualTo(Contents.of(backup));
        assertThat(member.resolve("store-0")).doesNotExist();
    }
}
