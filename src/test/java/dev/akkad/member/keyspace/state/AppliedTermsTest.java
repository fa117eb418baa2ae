package dev.akkad.member.keyspace.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class AppliedTermsTest {
    private final AppliedTerms terms = new AppliedTerms();

    @Test
    void anAnswerGetsNoTermThatBeganAfterItsRevisionWasReplaced() {
        terms.begin(2, 10);
        terms.begin(3, 20);
        terms.begin(5, 20);
        terms.begin(5, 30); // a reopened machine

        assertThat(LongStream.of(10, 19, 20, 31).map(terms::at)).containsExactly(2L, 2L, 5L, 5L);
        assertThat(terms.last()).isEqualTo(5);
    }

    @Test
    void aForgottenTermCountsAsStale() {
        LongStream.rangeClosed(1, AppliedTerms.TERMS_MAX + 1).forEach(term -> terms.begin(term, term));

        assertThat(LongStream.of(1, 2).map(terms::at)).containsExactly(0L, 2L);
    }
}
