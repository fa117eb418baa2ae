package dev.akkad.sim.engine.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.sim.engine.worlds.Line.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ExcerptTest {
    private final List<Line> story = new ArrayList<>();

    private Line add(Kind kind, String... changes) {
        Line line = new Line(
                story.size(),
                new Line.Span(story.size(), story.size()),
                "p",
                kind.name() + story.size(),
                "",
                kind,
                0,
                List.of(changes),
                List.of());
        story.add(line);
        return line;
    }

    private void addMany(Kind kind) {
        IntStream.range(0, 100).forEach(n -> add(kind));
    }

    @Test
    void lostAnswersAndLeasesComeBeforePauses() {
        Line answer = add(Kind.LOST_ANSWER);
        addMany(Kind.ORDINARY);
        Line lease = add(Kind.LOST_LEASE);
        addMany(Kind.ORDINARY);
        addMany(Kind.PAUSE);

        assertThat(Excerpt.of(story, ""))
                .contains(answer, lease)
                .filteredOn(line -> line.kind() == Kind.PAUSE)
                .hasSize(3);
    }

    @Test
    void onlyWhatDiffersInAnAssertionIsLookedUp() {
        Line right = add(Kind.ORDINARY, "a/1");
        addMany(Kind.ORDINARY);
        Line wrong = add(Kind.ORDINARY, "a/2");
        addMany(Kind.ORDINARY);

        assertThat(Excerpt.of(story, "expected: <[a/1, a/2]> but was: <[a/1, a/2, a/2]>"))
                .contains(wrong)
                .doesNotContain(right);
        assertThat(Excerpt.of(story, "nobody has seen a/2.")).contains(wrong).doesNotContain(right);
    }

    @Test
    void itStaysShortAndInOrder() {
        Stream.of(Kind.values()).forEach(this::addMany);

        assertThat(Excerpt.of(story, "")).hasSize(30 + 3).isSortedAccordingTo(Comparator.comparingLong(Line::nanos));
    }

    @Test
    void anExpiryComesWithItsFailedRenewalAndItsFaultButRepeatsDoNot() {
        addMany(Kind.RENEWAL);
        Line cut = new Line(story.size(), "cluster", "m1 is cut off", "", Kind.CLUSTER_FAULT).during(story.size(), 400);
        story.add(cut);
        Line renewal = add(Kind.FAILED_RENEWAL);
        addMany(Kind.CLUSTER_FAULT);
        story.add(new Line(story.size(), "p", "loses lock: " + LeasedKeys.EXPIRED, "", Kind.LOST_LEASE));
        addMany(Kind.FAILED_RENEWAL);
        addMany(Kind.CLUSTER_FAULT);
        IntStream.range(0, 9).forEach(i -> story.add(new Line(story.size(), "p", "lists: nothing", "", Kind.ORDINARY)));

        assertThat(Excerpt.of(story, ""))
                .contains(cut, renewal)
                .filteredOn(line -> line.kind() == Kind.ORDINARY)
                .hasSize(1);
    }

    @Test
    void theClustersLinesDisplaceNoneOfAShortProgram() {
        List<Line> own =
                IntStream.range(0, 30).mapToObj(i -> add(Kind.ORDINARY)).toList();
        addMany(Kind.CLUSTER_FAULT);

        assertThat(Excerpt.of(story, "")).containsAll(own).anyMatch(Line::isOfCluster);
    }
}
