package dev.akkad.store;

import static dev.akkad.store.PowerCuts.promise;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.SystemCalls;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.journal.HistoryReplay;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.JournalLogContract;
import dev.akkad.store.journal.JournalVerification;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.TableSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The power fails at every sync of a process that writes a data directory, and of the start that follows. What is on
 * disk must then open, hold everything acknowledged, and accept more writes.
 */
@SharesTheMachine
@Group.PowerCuts
@Timeout(600)
final class PowerCutIT {
    private static final Identity ME = new Identity(1, 2, "m");
    private static final StoreScript SCRIPT = new StoreScript(6_000, 300);
    private static final int SNAPSHOT_INDEX = 22;

    @TempDir(factory = InMemory.class)
    Path temp;

    private Path data;
    private TracedProcess process;

    /** The trace decides what is durable, so real syncs would only cost time. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            Path memory = Path.of("/dev/shm");
            boolean hasRoom = Files.isWritable(memory) && memory.toFile().getUsableSpace() > 1L << 30;
            return hasRoom ? Files.createTempDirectory(memory, "akkad") : Files.createTempDirectory("akkad");
        }
    }

    @BeforeEach
    void trace() throws IOException, InterruptedException {
        assumeTrue(SystemCalls.mayTrace(), "this machine's kernel lets nobody trace, some containers forbid it");
        data = temp.toRealPath().resolve("disk/data");
        process = new TracedProcess(Traced.class, temp.resolve("trace"));
    }

    @AfterEach
    void end() {
        if (process != null) {
            process.close();
        }
    }

    /** The commands of the traced process: {name, data directory, argument…}. */
    static final class Traced {
        private Traced() {}

        public static void main(String[] arguments) throws IOException {
            TracedProcess.serve(words -> {
                Path data = Path.of(words.get(1));
                switch (words.get(0)) {
                    case "journal" -> writeJournal(data, Journal.parse(words.get(2)), words.subList(3, words.size()));
                    case "store" -> writeStore(data, Integer.parseInt(words.get(2)));
                    case "install" -> install(data, Path.of(words.get(2)));
                    case "migrate" -> appendOnce(data, Journal.parse(words.get(2)));
                    case "forget" -> forget(data);
                    default -> throw new AssertionError(words);
                }
            });
        }
    }

    private List<String> command(String name, Object... arguments) {
        return Stream.concat(Stream.of(name, data), Stream.of(arguments))
                .map(Object::toString)
                .toList();
    }

    private static DataDir open(Path data) throws IOException {
        DataDir.Settings small = Fixtures.settings(LevelDriver.AUTO);
        DataDir directory = DataDir.open(
                data,
                new DataDir.Settings(small.journal(), new TableSettings(16 * 1024, true), small.marks(), null, false));
        directory.found(ME);
        return directory;
    }

    private static void assertCalled(List<SystemCalls.Call> calls, String name, String file, int times) {
        assertThat(calls.stream()
                        .filter(call ->
                                call.name().startsWith(name) && call.arguments().matches("(?s).*" + file + "\".*"))
                        .count())
                .as("%s of %s", name, file)
                .isGreaterThanOrEqualTo(times);
    }

    /** A driver and the flags that concern the journal. */
    private record Journal(LevelDriver driver, boolean keepsLog, boolean hasWalDir) {
        static Journal parse(String words) {
            LevelDriver driver = LevelDriver.valueOf(words.split(" ", -1)[0]);
            NativeLevelDb.requireFor(driver.name());
            return new Journal(driver, words.contains("--keep-log"), words.contains("--wal-dir"));
        }

        DataDir open(Path data) throws IOException {
            DataDir.Settings small = Fixtures.settings(driver);
            DataDir directory = DataDir.open(
                    data,
                    hasWalDir ? data.resolveSibling("wal") : null,
                    new DataDir.Settings(
                            small.journal(), new TableSettings(256 * 1024, true), small.marks(), null, keepsLog));
            directory.found(directory.identity().orElse(ME));
            return directory;
        }
    }

    /** Three starts; the second leaves a segment so small that the third carries it over. */
    @ParameterizedTest
    @ValueSource(strings = {"NATIVE", "JAVA", "NATIVE --keep-log", "JAVA --keep-log --wal-dir"})
    void whileSegmentsRollAndAreDropped(String flags) throws IOException {
        PowerCuts cuts = new PowerCuts(data.getParent(), process, kept -> checkJournal(Journal.parse(flags), kept));
        List<SystemCalls.Call> calls = cuts.during(command("journal", flags, 14, 1, 3));
        assertCalled(calls, "mkdir", "/journal/\\d+\\.tmp", 7);
        String dropped = flags.contains("--keep-log") ? "/history/\\d+" : "/journal/\\d+\\.tmp";
        assertCalled(calls, "rename", "/journal/\\d+\".*" + dropped, 2);
        cuts.duringRecovery(command("journal", flags, 1));
    }

    /** One record is larger than the native driver's first mappings together. */
    private static JournalLog.Record record(long sequence) {
        int bytes = sequence == 4 ? 200_000 : sequence % 3 == 0 ? 100 : 30_000;
        return new JournalLog.Record(sequence, sequence, OpenDirectory.payload(sequence, bytes));
    }

    private static long compactedBy(long sequence) {
        return sequence % 6 == 0 ? sequence - 2 : 0;
    }

    private static void append(LevelJournal journal) throws IOException {
        long next = journal.lastSequence() + 1;
        journal.append(List.of(record(next)), compactedBy(next));
    }

    /** What a start has found counts as acknowledged: Raft tells the leader so. */
    private static void writeJournal(Path data, Journal flags, List<String> writesPerStart) throws IOException {
        for (String writes : writesPerStart) {
            try (DataDir directory = flags.open(data);
                    LevelJournal journal = directory.openJournal()) {
                promise("journal", journal.lastSequence());
                for (int i = 0; i < Integer.parseInt(writes); i++) {
                    append(journal);
                    promise("journal", journal.lastSequence());
                }
            }
        }
    }

    private void checkJournal(Journal flags, Map<String, Long> promises) throws IOException {
        long last;
        try (DataDir directory = flags.open(data);
                LevelJournal journal = directory.openJournal()) {
            last = journal.lastSequence();
            assertThat(last).isGreaterThanOrEqualTo(promises.getOrDefault("journal", 0L));
            assertRecords(JournalLogContract.replayAll(journal), Math.max(0, compactedBy(last - last % 6)) + 1, last);
            append(journal);
        }
        List<JournalLog.Record> all = new ArrayList<>();
        DataDirLayout layout = new DataDirLayout(data);
        HistoryReplay.all(JournalVerification.of(layout.journal(), layout.journalMark()), layout.history(), all::add);
        assertRecords(all, flags.keepsLog ? 1 : all.get(0).sequence(), last + 1);
    }

    private static void assertRecords(List<JournalLog.Record> records, long first, long last) {
        assertThat(records)
                .extracting(JournalLog.Record::sequence)
                .isEqualTo(LongStream.rangeClosed(first, last).boxed().toList());
        assertThat(records).allMatch(found -> found.equals(record(found.sequence())));
    }

    @Test
    void whileTablesAreAppendedSealedCopiedAndDeleted() throws IOException {
        PowerCuts cuts = new PowerCuts(data.getParent(), process, this::checkStore);
        List<SystemCalls.Call> calls = cuts.during(command("store", 18));
        assertCalled(calls, "unlink", "\\.sst", 6);
        assertCalled(calls, "rename", "/catalog", 4);
        cuts.duringRecovery(command("store", 2));
    }

    /** What a start has found counts as acknowledged: the log may be trimmed up to it. */
    private static void writeStore(Path data, int batches) throws IOException {
        try (DataDir directory = open(data);
                TableStore store = directory.openStore()) {
            promise("store", store.durableIndex());
            for (int i = 1; i <= batches; i++) {
                SCRIPT.write(store, 1);
                promise("store", store.durableIndex());
                if (i % 9 == 0 || i == batches) {
                    store.defragmentAll();
                }
            }
        }
    }

    private void checkStore(Map<String, Long> promises) throws IOException {
        long index;
        try (DataDir directory = open(data)) {
            try (TableStore former = directory.openStore()) {
                assertThat(SCRIPT.check(former)).isGreaterThanOrEqualTo(promises.getOrDefault("store", 0L));
                if (former.durableIndex() < promises.getOrDefault("received", 0L)) {
                    directory.adopt(SNAPSHOT_INDEX);
                }
            }
            try (TableStore store = directory.openStore()) {
                index = SCRIPT.check(store);
                assertThat(index).isGreaterThanOrEqualTo(promises.getOrDefault("received", 0L));
                SCRIPT.write(store, 1);
            }
        }
        try (DataDir directory = open(data);
                TableStore store = directory.openStore()) {
            assertThat(SCRIPT.check(store)).isEqualTo(index + 1);
        }
    }

    /** With {@code --wal-dir}, the journal is either there already or moves there at the same start. */
    @ParameterizedTest
    @CsvSource({
        "31d0aa7, killed, NATIVE, false",
        "31d0aa7, stopped, JAVA --wal-dir, true",
        "92202e4, stopped, NATIVE --wal-dir --keep-log, false"
    })
    void whileFormat1IsMigrated(String release, String sample, String words, boolean isJournalOutside)
            throws IOException {
        Released released = new Released(release, sample);
        Path undisturbed = released.unpackTo(temp.resolve("undisturbed"));
        Integer[] log = log(undisturbed).toArray(Integer[]::new);
        Contents before;
        try (DataDir directory = DataDir.open(undisturbed, Fixtures.settings(LevelDriver.AUTO))) {
            before = Contents.of(directory);
        }
        Files.deleteIfExists(released.unpackTo(data).resolve("member/reserve"));
        if (isJournalOutside) {
            Path home = Files.createDirectories(data.resolveSibling("wal/akkad-1"));
            Files.move(data.resolve("member/journal"), home.resolve("journal"));
            Files.createSymbolicLink(data.resolve("member/wal-dir"), home);
        }
        PowerCuts cuts = new PowerCuts(data.getParent(), process, promises -> {
            try (DataDir directory = Journal.parse(words).open(data)) {
                Contents found = Contents.of(directory);
                assertThat(found.store.equals(before.store))
                        .as("the same store")
                        .isTrue();
                assertThat(found.journal.subList(0, before.journal.size()).equals(before.journal))
                        .as("the same records")
                        .isTrue();
                assertThat(found.journal.get(found.journal.size() - 1).sequence())
                        .isGreaterThanOrEqualTo(promises.getOrDefault("journal", 0L));
            }
            assertThat(data.resolve("member/store-0")).doesNotExist();
            assertThat(log(data)).startsWith(log);
        });
        assertCalled(cuts.during(command("migrate", words)), "unlink", "/store-0/CURRENT", 1);
        cuts.duringRecovery(command("migrate", words));
    }

    /** A hash of each record of the history and the journal. */
    private static List<Integer> log(Path data) throws IOException {
        List<Integer> hashes = new ArrayList<>();
        try (OfflineStore offline = new OfflineStore(data)) {
            offline.replay(record -> hashes.add(record.hashCode()));
        }
        return hashes;
    }

    /** @param store as the stream of a snapshot */
    private record Contents(List<Bytes> store, List<JournalLog.Record> journal) {
        static Contents of(DataDir directory) throws IOException {
            try (TableStore store = directory.openStore();
                    LevelJournal journal = directory.openJournal()) {
                return new Contents(chunks(store), JournalLogContract.replayAll(journal));
            }
        }
    }

    private static List<Bytes> chunks(TableStore store) {
        List<Bytes> chunks = new ArrayList<>();
        try (CheckpointStore.Snapshot snapshot = store.snapshot()) {
            for (Bytes chunk = snapshot.next(1 << 16); chunk != null; chunk = snapshot.next(1 << 16)) {
                chunks.add(chunk);
            }
        }
        return chunks;
    }

    private static void appendOnce(Path data, Journal flags) throws IOException {
        try (DataDir directory = flags.open(data);
                LevelJournal journal = directory.openJournal()) {
            journal.append(List.of(record(journal.lastSequence() + 1)), 0);
            promise("journal", journal.lastSequence());
        }
    }

    @Test
    void whileAnUnusedDirectoryIsFoundedAgain() throws IOException {
        PowerCuts cuts = new PowerCuts(data.getParent(), process, this::checkStore);
        assertCalled(cuts.during(command("forget")), "unlink", "/identity", 1);
    }

    private static void forget(Path data) throws IOException {
        try (DataDir directory = open(data)) {
            directory.forget();
            directory.found(ME);
        }
    }

    @Test
    void whileASnapshotIsReceivedAndAdopted() throws IOException {
        Path file = temp.resolve("snapshot");
        try (DataDir leader = open(temp.resolve("leader"));
                TableStore store = leader.openStore();
                OutputStream out = Files.newOutputStream(file)) {
            SCRIPT.write(store, SNAPSHOT_INDEX);
            for (Bytes chunk : chunks(store)) {
                out.write(chunk.unsafeArray());
            }
        }
        try (DataDir follower = open(data);
                TableStore store = follower.openStore()) {
            SCRIPT.write(store, 5);
        }
        PowerCuts cuts = new PowerCuts(data.getParent(), process, this::checkStore);
        assertCalled(cuts.during(command("install", file)), "unlink", "/catalog", 1);
        cuts.duringRecovery(command("install", file));
    }

    /** Once a snapshot is promised as received, the journal records it, and a start relies on finding it. */
    private static void install(Path data, Path snapshot) throws IOException {
        try (DataDir directory = open(data)) {
            try (TableStore former = directory.openStore()) {
                promise("store", former.durableIndex());
                if (former.durableIndex() < SNAPSHOT_INDEX) {
                    if (new DataDirLayout(data).received().isEmpty()) {
                        receive(directory, snapshot);
                    }
                    promise("received", SNAPSHOT_INDEX);
                    directory.adopt(SNAPSHOT_INDEX);
                }
            }
            try (TableStore store = directory.openStore()) {
                promise("store", store.durableIndex());
                SCRIPT.write(store, 1);
                promise("store", store.durableIndex());
            }
        }
    }

    private static void receive(DataDir directory, Path snapshot) throws IOException {
        try (CheckpointStore.Incoming incoming = directory.incoming(SNAPSHOT_INDEX)) {
            incoming.append(Bytes.wrap(Files.readAllBytes(snapshot)));
            incoming.complete(SNAPSHOT_INDEX, SNAPSHOT_INDEX);
        }
    }
}
