package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GrowthTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a slow leak            | 1 2 3 4 5 6 7 8 9 10 11 12          | true  | 4
            a leak under noise     | 9 9 9 9 10 12 11 14 16 15 18 20     | true  | 5
            level                  | 5 5 5 5 5 5 5 5 5 5 5 5             | false | 0
            a warm-up              | 1 3 5 7 9 9 9 9 9 9 9 9             | false | 0
            a buffer that fills    | 1 2 3 4 5 6 7 8 8 8 8 8             | false | 3
            one step               | 5 5 5 5 5 5 5 5 90 90 90 90         | false | 85
            growing peaks of load  | 5 9 5 9 5 20 5 30 5 40 5 50         | false | 0
            growth and compactions | 10 20 30 10 20 30 10 20 30 10 20 30 | false | 0
            """)
    void judges(String name, String series, boolean isSteady, long ofLowest) {
        List<Long> samples = Stream.of(series.split(" ", -1)).map(Long::valueOf).toList();

        assertThat(Growth.isSteady(samples)).isEqualTo(isSteady);
        assertThat(Growth.ofLowest(samples)).isEqualTo(ofLowest);
    }
}
