package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RevisionHeapTest {
    private static final int REVISIONS = 3_000;

    /** From one long history to many of one revision. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 30, 100_000})
    void itAgreesWithASortedSet(int keys) {
        Random random = new Random(keys);
        TreeSet<Revision> model = new TreeSet<>();
        Map<Integer, KeyHistory> histories = new HashMap<>();
        for (int i = 0; i < REVISIONS; i += 1 + random.nextInt(3)) {
            model.add(revision(i));
            KeyHistory known =
                    histories.putIfAbsent(random.nextInt(keys), KeyHistory.createdAt(Bytes.EMPTY, revision(i)));
            if (known != null) {
                known.append(revision(i), false);
            }
        }
        RevisionHeap heap = new RevisionHeap();
        histories.values().forEach(history -> heap.add(history.hidden(REVISIONS, 0)));

        for (int i = 0; i < REVISIONS + 10; i += 1 + random.nextInt(2)) {
            Revision at = revision(i);
            heap.removeBefore(at.main(), at.sub());
            assertThat(heap.startsWith(at.main(), at.sub())).isEqualTo(model.contains(at));
            assertThat(heap.startsBefore(at.main() + 1, 0))
                    .isEqualTo(!model.subSet(at, new Revision(at.main() + 1, 0)).isEmpty());
        }
    }

    private static Revision revision(int number) {
        return new Revision(2 + number / 3, number % 3);
    }
}
