package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyIndexTest {
    private static final Bytes OPEN = KeyRange.OPEN_END;

    private final KeyIndex index = new KeyIndex(new LeafLevel(), new UnsettledKeys());

    KeyIndexTest() {
        put("a", 2);
        put("ab", 3);
        put("b", 4);
        put("c", 5);
        index.append(index.find(Bytes.utf8("b")), new Revision(6, 0), true);
        index.add(KeyHistory.createdAt(Bytes.of(0xff, 0xff), new Revision(7, 0)));
    }

    private void put(String key, long main) {
        index.add(KeyHistory.createdAt(Bytes.utf8(key), new Revision(main, 0)));
    }

    private List<String> visible(Bytes from, Bytes to, long at) {
        List<String> keys = new ArrayList<>();
        KeyRange range = new KeyRange(from, to);
        index.visit(range, at, version -> keys.add(version.key().toString()));
        assertThat(index.count(range, at)).isEqualTo(keys.size());
        return keys;
    }

    private List<String> visible(String from, String to, long at) {
        return visible(Bytes.utf8(from), Bytes.utf8(to), at);
    }

    @Test
    void intervalsAreHalfOpen() {
        assertThat(visible("a", "c", 5)).containsExactly("a", "ab", "b");
        assertThat(visible("a", "", 5)).containsExactly("a");
        assertThat(visible("aa", "", 5)).isEmpty();
        assertThat(visible("ab", "ab", 5)).isEmpty();
        assertThat(visible("c", "a", 5)).isEmpty();
    }

    @Test
    void aZeroByteAsEndMeansNoEnd() {
        assertThat(visible(Bytes.utf8("b"), OPEN, 9)).containsExactly("c", "\\xff\\xff");
        assertThat(visible(Bytes.of(0), OPEN, 9)).containsExactly("a", "ab", "c", "\\xff\\xff");
    }

    @Test
    void prefixOfAllOnesReachesTheEnd() {
        assertThat(visible(Bytes.of(0xff), OPEN, 9)).containsExactly("\\xff\\xff");
    }

    @Test
    void readersSeeTheirRevisionOnly() {
        assertThat(visible(Bytes.of(0), OPEN, 1)).isEmpty();
        assertThat(visible(Bytes.of(0), OPEN, 4)).containsExactly("a", "ab", "b");
        assertThat(visible(Bytes.of(0), OPEN, 6)).containsExactly("a", "ab", "c");
    }

    /** The visitor plays the writer, so the rest of the walk reads a leaf that was replaced. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWalkIsNotMisledByHandlesThatWereFreedMeanwhile(boolean areUsedAgain) {
        overwrite("c", 8);
        List<String> seen = new ArrayList<>();

        index.visit(new KeyRange(Bytes.of(0), OPEN), 8, version -> {
            if (seen.isEmpty()) {
                index.dropFirst(index.find(Bytes.utf8("b")), 2); // removes b
                index.dropFirst(0, 1); // settles c
                if (areUsedAgain) {
                    overwrite("a", 9);
                    overwrite("ab", 10);
                }
            }
            return seen.add(version.key() + "@" + version.modRevision());
        });

        assertThat(seen).containsExactly("a@2", "ab@3", "c@8", "\\xff\\xff@7");
    }

    private void overwrite(String key, long main) {
        index.append(index.find(Bytes.utf8(key)), new Revision(main, 0), false);
    }

    @Test
    void aVisitorMayStop() {
        List<String> seen = new ArrayList<>();
        index.visit(new KeyRange(Bytes.of(0), OPEN), 9, version -> {
            seen.add(version.key().utf8());
            return seen.size() < 2;
        });
        assertThat(seen).containsExactly("a", "ab");
    }

    @Test
    void longDeletedKeysAreUnpackedOneAtATime() {
        for (int i = 0; i < 10; i++) {
            String key = "k".repeat(1 << 20) + i;
            put(key, 8);
            index.append(index.find(Bytes.utf8(key)), new Revision(9, i), true);
        }

        assertThat(index.deletedFrom(Bytes.utf8("k")).size()).isOne();
    }
}
