package dev.akkad.sim.report;

import static dev.akkad.sim.report.Findings.Kind.SAFETY;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FindingsTest {
    private final ClusterStory story = new ClusterStory(Trace.NONE);
    private final Findings findings = new Findings(story, () -> 1000);

    @Test
    void theEarliestComesFirstEvenAfterMoreThanAreKept() {
        for (int i = 0; i < 200; i++) {
            findings.add(SAFETY, "m1 is late " + i);
        }

        findings.add(SAFETY, "m1 is early", new Findings.Place(7, "c0"));

        assertThat(findings.all())
                .hasSizeLessThan(200)
                .extracting(Findings.Finding::text)
                .startsWith("m1 is early.", "m1 is late 0.", "m1 is late 1.");
        assertThat(story.failure()).contains(new Findings.Place(7, "c0"));
    }

    @Test
    void eachLineBecomesASentenceButANameKeepsItsSmallLetter() {
        findings.add(SAFETY, "no lease is granted\nm1 is down\nwas it lost?");

        assertThat(findings.all().get(0))
                .hasToString("SAFETY: No lease is granted.\n    m1 is down.\n    Was it lost?");
    }

    @Test
    void aQuotedExceptionLosesItsPackage() {
        findings.add(SAFETY, "m1 says: " + new AssertionError("applied 7 after 8"));

        assertThat(findings.all().get(0).text()).isEqualTo("m1 says: AssertionError: applied 7 after 8.");
    }
}
