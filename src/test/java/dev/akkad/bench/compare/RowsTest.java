package dev.akkad.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RowsTest {
    @Test
    void namedRowsRunOnceInTheOrderOfTheRegistry() {
        assertThat(Rows.parse("flood,reopen,storage").names())
                .containsExactly("sustained", "fixed-rate", "reopen", "flood");
    }

    @Test
    void numberedRowsKeepTheirOrderAndShareOneBody() {
        Rows rows = Rows.parse("range10,put1");

        assertThat(rows.names()).containsExactly("range10", "put1");
        assertThat(rows.list().stream().map(Row::body).distinct()).hasSize(1);
    }
}
