package dev.akkad.member.membership.belonging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.membership.belonging.ForcingRules.Fate;
import dev.akkad.member.membership.belonging.ForcingRules.Leader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** History 11 was forced from history 10, after revision 5 and entry 20. */
final class ForcingRulesTest {
    private static final Lineage OLD = Lineage.FOUNDED.named(10, 1);
    private static final Lineage FORCED = OLD.forced(11, 5, 20, 2);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # revision | applied | last entry | leader  | fate
            5          | 20      | 20         | LOST    | LEAVE
            2          | 9       | 20         | PRESENT | LEAVE
            5          | 25      | 25         | LOST    | LEAVE
            6          | 21      | 21         | LOST    | REFUSE
            2          | 9       | 21         | LOST    | REFUSE
            6          | 21      | 21         | AWAITED | GO_ON
            6          | 21      | 21         | PRESENT | GO_ON
            """)
    void aRemovedMember(long revision, long applied, long last, Leader leader, Fate expected) {
        assertThat(ForcingRules.fate(new ForcingRules.Data(OLD, revision, applied, last), FORCED, FORCED, leader))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # history of the files | cluster  | set aside
            11                     | forced   | true
            10                     | forced   | true
            0                      | forced   | true
            12                     | forced   | false
            10                     | restored | false
            """)
    void oldFiles(long files, String origin, boolean expected) {
        Lineage cluster = origin.equals("forced")
                ? FORCED
                : Lineage.restored(0x51, 5, OLD).named(11, 2);

        assertThat(ForcingRules.maySetAside(Lineage.ofId(files), cluster)).isEqualTo(expected);
    }
}
