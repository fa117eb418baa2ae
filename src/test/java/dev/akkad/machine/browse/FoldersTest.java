package dev.akkad.machine.browse;

import static dev.akkad.machine.MachineKit.b;
import static dev.akkad.machine.MachineKit.delete;
import static dev.akkad.machine.MachineKit.key;
import static dev.akkad.machine.MachineKit.keys;
import static dev.akkad.machine.MachineKit.onwards;
import static dev.akkad.machine.MachineKit.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.browse.Folders.Row;
import dev.akkad.machine.mvcc.KeyRange;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FoldersTest {
    private static final List<KeyRange> ALL = List.of(MachineKit.ALL);

    private final MachineKit kit = new MachineKit();

    private void store(String... keys) {
        Stream.of(keys).forEach(key -> kit.done(put(key, "v")));
    }

    private Folders folders(List<KeyRange> ranges, boolean includesDeleted) {
        KeyBrowser browser = kit.machine.browser();
        return browser.folders(ranges, browser.revision(), includesDeleted);
    }

    private static List<Row> rows(Folders folders, String prefix) {
        return folders.list(b(prefix), Bytes.EMPTY).rows();
    }

    private static Row leaf(String key) {
        return new Row(b(key), false, 1, 0, false, key.length() + 1L, false);
    }

    private static Row folder(String name, int keys, int deleted, long bytes) {
        return new Row(b(name), true, keys, deleted, false, bytes, false);
    }

    @Test
    void listsWhatLiesRightBelowAPrefixAtARevision() {
        store("a", "a/", "a/b", "a/c/d", "a/c/e", "a0");
        Folders before = folders(ALL, false);
        kit.done(delete(keys("a/c/", "a/c0")));

        assertThat(rows(folders(ALL, false), "")).containsExactly(leaf("a"), folder("a/", 2, 0, 7), leaf("a0"));
        assertThat(rows(before, "a/")).containsExactly(leaf("a/"), leaf("a/b"), folder("a/c/", 2, 0, 12));
        assertThat(rows(folders(ALL, true), "a/")).containsExactly(leaf("a/"), leaf("a/b"), folder("a/c/", 0, 2, 0));
    }

    @Test
    void neitherListsNorCountsAKeyOutsideItsRanges() {
        store("a/1", "a/10", "a/2", "b/1", "c/1", "c/2", "c/3", "d", "e", "f");
        kit.done(delete(key("a/2")));
        Folders folders = folders(List.of(key("a/1"), keys("c/2", "d"), onwards("f")), true);

        assertThat(rows(folders, "")).containsExactly(folder("a/", 1, 0, 4), folder("c/", 2, 0, 8), leaf("f"));
        assertThat(rows(folders, "a/")).containsExactly(leaf("a/1"));
        assertThat(rows(folders, "b/")).isEmpty();
        assertThat(folders.size(Bytes.EMPTY, Bytes.EMPTY)).isEqualTo(new Folders.Size(4, 14, null));
    }

    @Test
    void pagesLeaveNoFolderOutWhileCountingIsBounded() {
        for (int i = 0; i < 210 * 60; i++) {
            store("%03d/%d".formatted(i / 60, i));
        }

        Folders.Page first = folders(ALL, false).list(Bytes.EMPTY, Bytes.EMPTY);
        Folders.Page second = folders(ALL, false).list(Bytes.EMPTY, first.next());

        assertThat(first.rows()).hasSize(200).allMatch(Row::hasMore).allMatch(Row::hasMoreBytes);
        assertThat(first.rows().stream().mapToLong(Row::keys).sum()).isEqualTo(Folders.VISITS_MAX);
        assertThat(second.rows()).hasSize(10).startsWith(folder("200/", 60, 0, 600));
        assertThat(second.next()).isNull();
    }

    @Test
    void whatSmallRowsLeaveGoesToLargeOnesWhereverTheyStand() {
        String value = "v".repeat(1000);
        IntStream.range(0, 5000).forEach(i -> kit.done(put("000/" + (1000 + i), value)));
        IntStream.range(1, 100).forEach(i -> store("%03d/key".formatted(i)));

        assertThat(rows(folders(ALL, false), "")).startsWith(folder("000/", 5000, 0, 5000 * 1008));
    }

    @Test
    void aPageReadsBoundedBytesAndMarksWhatItLeftOut() {
        String value = "v".repeat((int) Folders.READ_BYTES_MAX / 16);
        IntStream.range(0, 20).forEach(i -> kit.done(put("big/" + i, value)));
        store("small");

        assertThat(rows(folders(ALL, false), "")).extracting(Row::hasMoreBytes).containsExactly(true, false);
        assertThat(rows(folders(ALL, false), "big/"))
                .filteredOn(Row::hasMoreBytes)
                .hasSize(4);
    }
}
