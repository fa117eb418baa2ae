package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeySortTest {
    private static List<Bytes> sorted(Collection<Bytes> keys, Random random) {
        List<Bytes> mixed = new ArrayList<>(keys);
        Collections.shuffle(mixed, random);
        return drained(mixed.stream().map(key -> KeyHistory.createdAt(key, new Revision(2, 0)))).stream()
                .map(KeyHistory::key)
                .toList();
    }

    private static List<KeyHistory> drained(Stream<KeyHistory> histories) {
        KeyBatch batch = new KeyBatch();
        UnsettledKeys unsettled = new UnsettledKeys();
        histories.forEach(history -> batch.add(KeyPiece.of(history, unsettled)));
        List<KeyHistory> sorted = new ArrayList<>();
        batch.drain(piece -> sorted.add(piece.history(unsettled)));
        return sorted;
    }

    /** The pieces of a key are joined in this order. */
    @ParameterizedTest
    @ValueSource(ints = {4, 100, 20_000})
    void equalKeysKeepTheOrderOfTheirArrival(int count) {
        Random random = new Random(count);
        List<KeyHistory> histories = IntStream.range(0, count)
                .mapToObj(i -> KeyHistory.restored(key(random, 9, 2), new Revision(2 + i, 0), i % 7 == 0, 2, 1))
                .toList();

        assertThat(drained(histories.stream()).stream().map(KeyHistory::firstMain))
                .containsExactlyElementsOf(histories.stream()
                        .sorted(Comparator.comparing(KeyHistory::key))
                        .map(KeyHistory::firstMain)
                        .toList());
    }

    private static Bytes key(Random random, int lengthMax, int letters) {
        byte[] key = new byte[1 + random.nextInt(lengthMax)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(letters) - letters / 2);
        }
        return Bytes.wrap(key);
    }

    /** From keys that are prefixes of each other to random ones. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 256})
    void keysComeInTheOrderOfTheirUnsignedBytes(int letters) {
        Random random = new Random(letters);
        for (int lengthMax : new int[] {3, 9, 30}) {
            TreeSet<Bytes> keys = new TreeSet<>();
            for (int i = 0; i < 5_000; i++) {
                keys.add(key(random, lengthMax, letters));
            }
            assertThat(sorted(keys, random)).containsExactlyElementsOf(keys);
        }
    }

    @Test
    void namesBehindLongPrefixesAreSorted() {
        TreeSet<Bytes> keys = new TreeSet<>();
        for (int i = 0; i < 3_000; i++) {
            String kind = List.of("pods", "configmaps", "events.k8s.io/events").get(i % 3);
            keys.add(Bytes.utf8("/registry/%s/namespace-%d/name-%d".formatted(kind, i % 7, i)));
        }
        assertThat(sorted(keys, new Random(1))).containsExactlyElementsOf(keys);
    }

    @Test
    void keysThatArePrefixesOfEachOtherAreSorted() {
        TreeSet<Bytes> keys = new TreeSet<>();
        for (int length = 0; length < 2_000; length++) {
            keys.add(Bytes.wrap(new byte[length]));
            keys.add(Bytes.utf8("x".repeat(length)));
        }
        assertThat(sorted(keys, new Random(1))).containsExactlyElementsOf(keys);
    }

    @Test
    void emptyAndSingletonInputsAreSorted() {
        assertThat(sorted(List.of(), new Random(1))).isEmpty();
        assertThat(sorted(List.of(Bytes.EMPTY), new Random(1))).containsExactly(Bytes.EMPTY);
    }
}
