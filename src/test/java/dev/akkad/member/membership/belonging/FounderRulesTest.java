package dev.akkad.member.membership.belonging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.membership.belonging.FounderRules.Answer;
import dev.akkad.member.membership.belonging.FounderRules.Others;
import dev.akkad.member.membership.belonging.FounderRules.Step;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FounderRulesTest {
    private static final long FOUNDER = 1;
    private static final long OWN_HISTORY = 10;
    private static final long DISMISSED_HISTORY = 12;
    private static final long FOUNDED_MILLIS = 1000;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # founders | silent | overdue | enough
            1          | 0      | false   | true
            3          | 0      | false   | true
            3          | 1      | false   | false
            3          | 1      | true    | true
            3          | 2      | true    | false
            2          | 1      | true    | false
            4          | 2      | true    | false
            """)
    void withoutAutopilot(int founders, int silent, boolean isOverdue, boolean expected) {
        assertThat(FounderRules.hasEnoughAnswers(founders, silent, isOverdue)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # may found | veto  | others       | found a cluster | step
            true        | false | ALL_NEW      | false           | FOUND
            true        | false | ALL_NEW      | true            | FOUND
            true        | false | ALL_EMPTY    | false           | WAIT
            true        | false | SOME_UNKNOWN | false           | WAIT
            true        | false | SOME_UNKNOWN | true            | REMEMBER
            true        | true  | ALL_NEW      | false           | CONSULT_BACKUP
            true        | true  | ALL_EMPTY    | false           | CONSULT_BACKUP
            true        | true  | ALL_EMPTY    | true            | REMEMBER
            true        | true  | SOME_UNKNOWN | false           | WAIT
            false       | false | ALL_NEW      | false           | WAIT
            false       | true  | ALL_NEW      | false           | WAIT
            """)
    void withAutopilot(boolean mayFound, boolean hasVeto, Others others, boolean hasFoundCluster, Step expected) {
        assertThat(FounderRules.next(new FounderRules.Round(mayFound, hasVeto, others, hasFoundCluster)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # member | announces | founder removed | summoned
            1        | true      | false           | true
            1        | false     | false           | false
            2        | true      | true            | false
            2        | false     | true            | true
            2        | false     | false           | false
            """)
    void theLeaderSummons(long member, boolean announces, boolean isFounderRemoved, boolean expected) {
        OptionalLong announced = announces ? OptionalLong.of(OWN_HISTORY) : OptionalLong.empty();
        Set<Long> removed = isFounderRemoved ? Set.of(FOUNDER) : Set.of();

        assertThat(FounderRules.summons(FOUNDER, removed, member, announced)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # unless usual | own age | to member | of history | its time | its age | answer
            -              | 1000    | 1         | 11         | 999      | 0       | REJOIN
            -              | 1000    | 1         | 11         | 2000     | 1001    | REJOIN
            -              | 299999  | 1         | 11         | 999      | 0       | REJOIN
            -              | 300000  | 1         | 11         | 999      | 0       | AWAIT_OPERATOR
            -              | -1      | 1         | 11         | 999      | 0       | AWAIT_OPERATOR
            forced         | 1000    | 1         | 11         | 999      | 0       | AWAIT_OPERATOR
            -              | 1000    | 1         | 11         | 1000     | 1000    | YOUNGER_HISTORY
            -              | 1000    | 1         | 10         | 999      | 0       | SAME_HISTORY
            -              | 1000    | 1         | 12         | 999      | 0       | DISMISSED
            -              | 1000    | 2         | 11         | 999      | 0       | OTHER_MEMBER
            replaying      | 1000    | 1         | 11         | 999      | 0       | NOT_CURRENT
            grown          | 1000    | 1         | 11         | 999      | 0       | NOT_LONE
            forged         | 1000    | 1         | 11         | 999      | 0       | UNAUTHENTICATED
            """)
    void aLoneFounderAnswers(
            String unusual, long ownAge, long member, long history, long time, long age, Answer expected) {
        FounderRules.Summoned self = new FounderRules.Summoned(
                FOUNDER,
                Lineage.FOUNDED.named(OWN_HISTORY, FOUNDED_MILLIS),
                !unusual.equals("grown"),
                !unusual.equals("replaying"),
                ownAge,
                Set.of(DISMISSED_HISTORY),
                unusual.equals("forced"));
        Summons summons = new Summons(member, history, time, age, Map.of());

        assertThat(FounderRules.answer(self, summons, !unusual.equals("forged")))
                .isEqualTo(expected);
    }
}
