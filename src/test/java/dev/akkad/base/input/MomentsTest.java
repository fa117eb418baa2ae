package dev.akkad.base.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MomentsTest {
    private static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-05T10:41:00Z",
                "2027-01-05 11:41 +01:00",
                "2027-01-05 11:41:00+0100",
                "2027-01-05 11:41:00.000 +0100 CET",
                "2027-01-05 11:41 Europe/Berlin",
                "2027-01-05 5:41 UTC-5",
                "10:41 UTC",
                " 10:41z ",
                "79m ago",
                "1h19m ago",
                "1 hour 19 minutes ago",
                "20270105T104100.000Z",
                "000001/full-0000000000000000218-20270105T104100.000Z.db.gz"
            })
    void readsWhatPeopleType(String text) {
        assertThat(Moments.parse(text, NOW)).isEqualTo("2027-01-05T10:41:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-01-05 10:41                | it has no zone
            2027-01-05                      | no time of day
            10:41 IST                       | several zones
            13:00 UTC                       | if you mean yesterday, add 2027-01-04
            2026-10-25 02:30 Europe/Berlin  | changed at that time
            2027-02-30 10:41 UTC            | no such date
            01/05/2027 10:41 UTC            | expected a time such as
            2 months ago                    | its unit must be
            ''                              | expected a time such as
            """)
    void refusesWhatIsAmbiguousWithTheReason(String text, String reason) {
        assertThatThrownBy(() -> Moments.parse(text, NOW)).hasMessageContaining(reason);
    }
}
