package dev.akkad.tools.cli.utl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Shell;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.keyspace.OfflineApplier;
import dev.akkad.member.peer.codec.EventCodec;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Entry;
import dev.akkad.raft.HardState;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftEvent;
import dev.akkad.store.DataDir;
import dev.akkad.store.Fixtures;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot of a crashed member must equal that of a member whose store has applied the same entries. */
final class RescueTest {
    private static final List<Entry> LOG = log();

    @TempDir
    Path temp;

    private int directories;

    private static List<Entry> log() {
        Request.Compare isFirst = new Request.Compare(
                Request.Compare.Result.EQUAL,
                Request.Compare.Target.VALUE,
                KeyRange.single(Bytes.utf8("a")),
                0,
                Bytes.utf8("FIRST"));
        List<Entry> log = new ArrayList<>();
        for (Request request : List.of(
                put("a", "FIRST", 0),
                new Request.LeaseGrant(7, 60),
                put("leased", "1", 7),
                new Request.Txn(List.of(isFirst), List.of(put("a", "second", 0)), List.of(put("b", "else", 0))),
                new Request.LeaseGrant(8, 60),
                put("kept", "SIXTH", 8),
                new Request.LeaseRevoke(7),
                new Request.Compact(4, true),
                new AuthRequest.RoleAdd("role"),
                new Request.DeleteRange(KeyRange.single(Bytes.utf8("a")), true))) {
            log.add(command(log.size() + 1, 1, request));
        }
        Bytes urls = new MemberChange(MemberChange.Kind.ADD, 5, List.of("http://127.0.0.1:1")).context(0);
        log.add(new Entry(11, 1, Entry.Kind.CONFIG, new ConfigChange(ConfigChange.Type.ADD_VOTER, 5, urls).encode()));
        log.add(new Entry(12, 2, Entry.Kind.COMMAND, Bytes.EMPTY));
        log.add(command(13, 2, put("last", "1", 0)));
        return log;
    }

    private static Request.Put put(String key, String value, long lease) {
        return new Request.Put(Bytes.utf8(key), Bytes.utf8(value), lease, false, false, false);
    }

    private static Entry command(long index, long term, Request request) {
        return new Entry(index, term, Entry.Kind.COMMAND, EntryCodec.encode(index, request));
    }

    /** Each entry is a record of its own. */
    private static List<RaftEvent> appended(int first, int last) {
        return new ArrayList<>(LOG.subList(first - 1, last).stream()
                .map(entry -> new RaftEvent.EntriesAppended(List.of(entry)))
                .toList());
    }

    private static RaftEvent installed(long index) {
        return new RaftEvent.SnapshotInstalled(index, 1, new HardState(1, 0), Membership.ofVoters(List.of(2L)));
    }

    private static DataDir open(Path directory) throws IOException {
        return DataDir.open(directory, Fixtures.settings(LevelDriver.JAVA));
    }

    private Path directory(int stored, List<RaftEvent> events) throws IOException {
        Path directory = temp.resolve("data" + directories++);
        try (DataDir dir = open(directory)) {
            dir.found(new Identity(1, 2, "a"));
            try (TableStore store = dir.openStore();
                    LevelJournal journal = dir.openJournal()) {
                Machine machine = Machine.open(store, MachineSettings.DEFAULT);
                LOG.subList(0, stored).forEach(entry -> OfflineApplier.apply(machine, entry));
                for (CheckpointStore.Sealed batch; (batch = store.seal()) != null; ) {
                    store.write(batch);
                }
                for (RaftEvent event : events) {
                    Bytes payload = EventCodec.encode(List.of(event));
                    journal.append(List.of(new JournalLog.Record(journal.lastSequence() + 1, 0, payload)), 0);
                }
            }
        }
        return directory;
    }

    /** Returns what the command says. */
    private String assertSaves(Path directory, int entries) throws IOException {
        Path expected = temp.resolve("expected.db");
        Path saved = temp.resolve("saved.db");
        Tools.akkadutl("snapshot", "save", directory(entries, List.of()), expected)
                .ok();
        Map<Path, String> before = FileTree.hashes(directory);

        Shell.Result result = Tools.akkadutl("snapshot", "save", directory, saved);

        result.ok();
        assertThat(saved).hasSameBinaryContentAs(expected);
        assertThat(Tools.akkadutl("hashkv", directory).ok())
                .isEqualTo(Tools.akkadutl("hashkv", expected).ok());
        assertThat(FileTree.hashes(directory)).isEqualTo(before);
        return result.stderr();
    }

    private static void damage(Path file, String text) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 1;
        Files.write(file, bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 8, 12})
    void everyKindOfEntryIsAppliedWithoutARecordedCommit(int stored) throws IOException {
        Path directory = directory(stored, appended(1, 13));
        Files.writeString(directory.resolve("member/tables-0/index-cache"), "a start would delete this");

        assertThat(assertSaves(directory, 13))
                .contains("with entries %d to 13 from the journal".formatted(stored + 1))
                .doesNotContain("Warning");
        assertThat(Tools.akkadutl("lineage", "show", directory).ok()).endsWith("revision 8.");
    }

    @Test
    void entriesThatALeaderHasReplacedAreLeftOut() throws IOException {
        List<RaftEvent> events = appended(1, 11);
        for (int index = 12; index <= 15; index++) {
            events.add(new RaftEvent.EntriesAppended(List.of(command(index, 1, put("replaced", "", 0)))));
        }
        events.addAll(appended(12, 13));

        assertThat(assertSaves(directory(3, events), 13)).doesNotContain("Warning");
    }

    @Test
    void aSnapshotThatWasInstalledButNotAdoptedIsUsed() throws IOException {
        List<RaftEvent> events = appended(1, 2);
        events.add(installed(9));
        events.addAll(appended(10, 13));
        Path directory = directory(1, events);
        assertThat(assertSaves(directory, 1))
                .contains("entries 2 to 13 of the log are missing", "nor the journal has entries 2 to 9");

        Files.move(directory(9, List.of()).resolve("member/tables-0"), directory.resolve("member/received-9"));

        assertThat(assertSaves(directory, 13)).doesNotContain("Warning");
    }

    @Test
    void aDamagedJournalIsAppliedUpToTheDamage() throws IOException {
        Path directory = directory(3, appended(1, 13));
        damage(Fixtures.newestLog(directory.resolve("member/journal")), "SIXTH");

        assertThat(assertSaves(directory, 5))
                .contains("Warning: any entries from 6 on of the log are missing", "damaged");
    }

    @Test
    void aLostJournalIsNamed() throws IOException {
        Path directory = directory(3, appended(1, 13));
        FileTree.delete(directory.resolve("member/journal"));
        Files.delete(directory.resolve("member/journal.mark"));

        assertThat(assertSaves(directory, 3)).contains("any entries from 4 on", "journal.mark is missing");
    }

    @Test
    void theJournalOfAnotherLeadersLogIsNotApplied() throws IOException {
        List<RaftEvent> events = appended(1, 11);
        events.add(new RaftEvent.EntriesAppended(
                List.of(command(12, 1, put("stale", "", 0)), command(13, 1, put("stale", "", 0)))));

        assertThat(assertSaves(directory(12, events), 12)).contains("the journal has another entry 12");
    }

    @Test
    void anEntryThatEndsEveryStartDoesNotPreventTheRescue() throws IOException {
        List<RaftEvent> events = appended(1, 6);
        events.add(new RaftEvent.EntriesAppended(List.of(new Entry(7, 1, Entry.Kind.COMMAND, Bytes.utf8("?")))));
        events.addAll(appended(8, 9));

        assertThat(assertSaves(directory(3, events), 6))
                .contains("entries 7 to 9 of the log are missing, because entry 7 cannot be applied");
    }

    @Test
    void aMemberThatRanAheadOfItsDiskIsNamed() throws IOException {
        List<RaftEvent> events = appended(1, 13);
        events.add(new RaftEvent.Committed(4, false, true));

        assertThat(assertSaves(directory(3, events), 13)).contains("ran ahead of its slow disk", "after index 13");
    }

    /** Without the key, the transaction would take its other branch, and make up a write. */
    @Test
    void nothingIsAppliedToAStoreThatASalvageHasCut() throws IOException {
        Path directory = directory(3, appended(1, 13));
        damage(directory.resolve("member/tables-0/000001.sst"), "FIRST");

        assertThat(Tools.akkadutl("snapshot", "save", directory, temp.resolve("saved.db"), "--salvage")
                        .stderr())
                .contains("left out \"a\"", "up to index 3", "entries 4 to 13 of the log are missing");
    }

    /** Otherwise the key's earlier value would pass for its current one. */
    @Test
    void aSalvageNamesAKeyAlthoughALaterFieldOfItsRecordIsZeroed() throws IOException {
        Path directory = directory(6, appended(1, 6));
        Path table = directory.resolve("member/tables-0/000001.sst");
        byte[] bytes = Files.readAllBytes(table);
        String versionAndValue = "\040\002*\006second";
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(versionAndValue)] = 0;
        Files.write(table, bytes);

        assertThat(Tools.akkadutl("snapshot", "save", directory, temp.resolve("saved.db"), "--salvage")
                        .stderr())
                .contains("left out \"a\"");
    }
}
