package dev.akkad.ctl.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OverviewTableTest {
    @Test
    void figuresAreMediansAndErrorsAreSumsInTheOrderOfTheTopics() {
        OverviewTable table = new OverviewTable();
        table.add(Topic.START_TLS, "etcd", new Figure("ready, s", 0.61234));
        for (double value : new double[] {1234.4, 9000, 30}) {
            table.add(Topic.IDLE, "akkad", new Figure("ms/s", value));
            table.add(Topic.IDLE, "etcd", new Figure("ms/s", value / 20));
            table.add(Topic.IDLE, "akkad", new Figure(Figure.ERRORS, 2));
        }

        assertThat(table.markdown()).isEqualTo("""
                | row | figure | akkad | etcd | ratio |
                |---|---|--:|--:|--:|
                | `idle` | ms/s | 1234 | 61.7 | 20.00 |
                | `idle` | errors, in all rounds | 6 | 0 | - |
                | `start-tls` | ready, s | - | 0.612 | - |
                """);
    }
}
