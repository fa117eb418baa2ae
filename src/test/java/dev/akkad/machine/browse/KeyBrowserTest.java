package dev.akkad.machine.browse;

import static dev.akkad.machine.MachineKit.b;
import static dev.akkad.machine.MachineKit.delete;
import static dev.akkad.machine.MachineKit.key;
import static dev.akkad.machine.MachineKit.keys;
import static dev.akkad.machine.MachineKit.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.MachineKit;
import dev.akkad.machine.browse.PrefixSizes.Row;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.request.Request;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class KeyBrowserTest {
    private final MachineKit kit = new MachineKit();

    private KeyBrowser browser() {
        return kit.machine.browser();
    }

    private void store(String... keys) {
        Stream.of(keys).forEach(key -> kit.done(put(key, "v")));
    }

    @Test
    void tellsTheHistoryOfAKeyNewestFirst() {
        store("k", "k");
        kit.done(delete(key("k")));
        store("k");

        assertThat(browser().history(b("k"), browser().revision(), 3))
                .extracting(KeyVersion::version)
                .containsExactly(1L, 0L, 2L);
    }

    @Test
    void countsOldRevisionsAmongWhatFillsTheStore() {
        store("/r/pods/a", "/r/pods/b", "/r/jobs/a", "/r/jobs/a", "/r/jobs/a", "k");

        assertThat(largest(2)).containsExactly(new Row(b("/r/jobs/"), 1, 10, 20), new Row(b("/r/pods/"), 2, 20, 0));
    }

    @Test
    void countsAValueOfAnyLengthExactly() {
        long expected = 0;
        for (int length : new int[] {0, 1, 127, 128, 129, 16_383, 16_384, 16_385, 2_097_151, 2_097_152}) {
            kit.done(put("k", "v".repeat(length)));
            assertThat(largest(1)).containsExactly(new Row(b("k"), 1, 1 + length, expected));
            expected += 1 + length;
        }
    }

    @Test
    void countsNoCompactedRevision() {
        store("a", "a", "gone");
        kit.done(delete(key("gone")));
        kit.done(new Request.Compact(browser().revision(), false));
        store("a");

        assertThat(largest(2)).containsExactly(new Row(b("a"), 1, 2, 2));
    }

    private List<Row> largest(int limit) {
        return browser().sizes(PrefixSizes.Query.largest(limit));
    }

    @Test
    void aFolderKeepsItsOwnKeysOnBothSidesOfItsSubfolder() {
        store("/r/a", "/r/b/c", "/r/z", "/r/z");

        assertThat(largest(9)).containsExactly(new Row(b("/r/"), 2, 10, 5), new Row(b("/r/b/"), 1, 7, 0));
    }

    @Test
    void theLargestIsFoundBehindAnyNumberOfSmallFolders() {
        IntStream.range(0, 12_000).forEach(i -> store("/" + i + "/k"));
        store("/z/k", "/z/k", "/z/k");

        assertThat(largest(1)).containsExactly(new Row(b("/z/"), 1, 5, 10));
    }

    @Test
    void nestedRowsOfHistoryIncludeDeletedKeysAndEveryLevel() {
        store("app::db::host", "app::db::host", "app::gone", "app::quiet", "other", "other");
        kit.done(delete(key("app::gone")));

        assertThat(browser().sizes(new PrefixSizes.Query(b("app::"), b("::"), 9, true, true, 9)))
                .containsExactly(
                        new Row(b("app::"), 0, 0, 24),
                        new Row(b("app::db::"), 0, 0, 14),
                        new Row(b("app::db::host"), 0, 0, 14),
                        new Row(b("app::gone"), 0, 0, 10));
    }
}
