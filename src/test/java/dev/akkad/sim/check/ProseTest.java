package dev.akkad.sim.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ProseTest {
    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    @Test
    void aListReadsAsPartOfASentence() {
        assertThat(IntStream.of(0, 1, 3, 20).mapToObj(last -> Prose.list(upTo(last))))
                .containsExactly("nothing", "1", "1, 2 and 3", "1, 2, 3, 4, 5, 6, 7 and 13 more");
    }

    @Test
    void aDifferenceIsNamedHoweverLongTheListsAre() {
        assertThat(Prose.difference(upTo(20), upTo(19))).isEqualTo("lacks 20");
        assertThat(Prose.difference(upTo(18), upTo(20))).isEqualTo("also has 19 and 20");
        assertThat(Prose.difference(List.of(1, 2), List.of(1, 3))).isEqualTo("has 3 in place of 2");
        assertThat(Prose.difference(List.of(1, 2), List.of(2, 1))).contains("out of order");
    }
}
