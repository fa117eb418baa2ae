package dev.akkad.machine.browse;

import static dev.akkad.machine.MachineKit.b;
import static dev.akkad.machine.MachineKit.delete;
import static dev.akkad.machine.MachineKit.key;
import static dev.akkad.machine.MachineKit.keys;
import static dev.akkad.machine.MachineKit.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.MachineKit;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.request.Request;
import java.util.Map;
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

        assertThat(browser().largestFolders(2))
                .containsExactly(Map.entry(b("/r/jobs/"), 30L), Map.entry(b("/r/pods/"), 20L));
    }

    @Test
    void countsAValueOfAnyLengthExactly() {
        long expected = 0;
        for (int length : new int[] {0, 1, 127, 128, 129, 16_383, 16_384, 16_385, 2_097_151, 2_097_152}) {
            kit.done(put("k", "v".repeat(length)));
            expected += 1 + length;

            assertThat(browser().largestFolders(1)).containsExactly(Map.entry(b("k"), expected));
        }
    }

    @Test
    void countsNoCompactedRevision() {
        store("a", "a", "gone");
        kit.done(delete(key("gone")));
        kit.done(new Request.Compact(browser().revision(), false));
        store("a");

        assertThat(browser().largestFolders(2)).containsExactly(Map.entry(b("a"), 4L));
    }
}
