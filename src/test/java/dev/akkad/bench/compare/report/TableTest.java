package dev.akkad.bench.compare.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {
    private final StringWriter out = new StringWriter();
    private final Table table = new Table(new PrintWriter(out));

    @Test
    void aServerThatDidNotRunHasNoCountOfErrors() {
        table.add("`pair`", "akkad", List.of(Figure.errors(2)));

        table.flush();

        assertThat(out.toString()).contains("| 2 | - | - |");
    }

    @Test
    void figuresAreMediansAndErrorsAreSumsInTheReservedOrder() {
        table.reserve("`idle`");
        table.add("`start-tls`", "etcd", List.of(Figure.cost("ready, s", 0.61234)));
        for (double value : new double[] {1234.4, 9000, 30}) {
            table.add("`idle`", "akkad", List.of(Figure.cost("ms/s", value), Figure.errors(2)));
            table.add("`idle`", "etcd", List.of(Figure.cost("ms/s", value / 20)));
        }
        table.flush();

        assertThat(out).hasToString("""
                | row | figure | akkad | etcd | ratio |
                |---|---|--:|--:|--:|
                | `idle` | ms/s | 1234 | 61.7 | 20.00 |
                | `idle` | errors, in all rounds | 6 | 0 | - |
                | `start-tls` | ready, s | - | 0.612 | - |
                """);
    }

    @Test
    void otherColumnsBeginAnotherTable() {
        for (String column : List.of("akkad", "etcd", "measured")) {
            table.add("a", column, List.of(Figure.cost("s", 1)));
            table.flush();
        }

        assertThat(out).hasToString("""
                | row | figure | akkad | etcd | ratio |
                |---|---|--:|--:|--:|
                | a | s | 1 | - | - |
                | a | s | - | 1 | - |

                | row | figure | measured | reference | ratio |
                |---|---|--:|--:|--:|
                | a | s | 1 | - | - |
                """);
    }

    @Test
    void theHeadIsRepeatedAfterTheEndOfATable() {
        for (String title : List.of("a", "b")) {
            table.add(title, "akkad", List.of(Figure.cost("s", 1)));
            table.flush();
            table.end();
        }

        assertThat(out.toString()).contains("| a | s | 1 | - | - |\n\n| row | figure |");
    }

    @Test
    void theMedianOfAnEvenNumberIsTheMeanOfTheMiddle() {
        assertThat(Statistic.MEDIAN.of(4, 1, 3, 2)).isEqualTo(2.5);
        assertThat(Statistic.MEDIAN.of(9, 1, 30, 2, 4)).isEqualTo(4);
        assertThat(Statistic.MEDIAN.of(7)).isEqualTo(7);
        assertThat(Statistic.MEDIAN.of()).isNaN();
    }
}
