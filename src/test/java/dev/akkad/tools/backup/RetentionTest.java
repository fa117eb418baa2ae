package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.tools.backup.Name.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ten days with a snapshot every twelve hours. A revision is an hour, and an object holds five. */
final class RetentionTest {
    private static final Retention RULES = new Retention(Duration.ofDays(2), 5);

    private final Set<Name> objects = new TreeSet<>(Set.of(Name.start(1)));

    RetentionTest() {
        LongStream.iterate(0, hour -> hour < 240, hour -> hour + 12).forEach(hour -> objects.add(snapshot(hour)));
        LongStream.iterate(1, hour -> hour < 240, hour -> hour + 5).forEach(hour -> objects.add(Name.changes(1, hour)));
    }

    @Test
    void keepsEveryRecentRevisionAndTheLastSnapshotOfEachDay() {
        objects.addAll(List.of(
                snapshot(132).index(), snapshot(144).index(), snapshot(192).index()));
        objects.add(snapshot(228).marker(Kind.VERIFIED, at(229)));

        Catalog left = prunedAt(241);

        assertThat(left.all(Kind.SNAPSHOT))
                .map(Name::revision)
                .containsExactly(132L, 156L, 180L, 192L, 204L, 216L, 228L);
        assertThat(left.all(Kind.INDEX)).map(Name::revision).containsExactly(132L, 192L);
        assertThat(left.all(Kind.CHANGES).first().revision()).isEqualTo(191);
        assertThat(left.all()).contains(Name.start(1));
    }

    @Test
    void keepsTheVerifiedSnapshotAndAllAfterItWhateverTheClockSays() {
        objects.add(snapshot(24).marker(Kind.VERIFIED, at(25)));

        Catalog left = prunedAt(1_000_000);

        assertThat(left.all(Kind.SNAPSHOT)).hasSize(18).startsWith(snapshot(24));
        assertThat(left.all(Kind.CHANGES).first().revision()).isEqualTo(21);
    }

    @Test
    void deletesNothingWithoutAVerifiedSnapshot() {
        assertThat(RULES.horizon(catalog(), at(1000))).isEmpty();

        objects.add(snapshot(228).marker(Kind.VERIFIED, at(229)));
        objects.remove(snapshot(228));

        assertThat(RULES.horizon(catalog(), at(1000))).isEmpty();
    }

    @Test
    void anOldGenerationKeepsOnlyItsDailySnapshots() {
        secondGeneration(7, 250);

        assertThat(prunedAt(300).all().headSet(Name.start(2))).containsExactly(snapshot(204), snapshot(228));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2_000_000_000})
    void theLastSnapshotBeforeAWipeOrARestoreOutlivesItsChanges(long revision) {
        secondGeneration(revision, 239);

        assertThat(prunedAt(300).all()).contains(snapshot(228)).doesNotContain(snapshot(216));
    }

    @Test
    void aClockThatJumpsAheadExpiresNothingRecent() {
        objects.add(snapshot(228).marker(Kind.VERIFIED, at(229)));

        assertThat(prunedAt(1_000_000).all(Kind.CHANGES).first().revision()).isEqualTo(191);
    }

    @Test
    void aSnapshotFromAClockThatIsBehindIsNoHorizon() {
        Name misdated = Name.snapshot(1, 235, at(100));
        objects.addAll(List.of(misdated, misdated.marker(Kind.VERIFIED, at(241))));

        assertThat(prunedAt(241).all(Kind.CHANGES).first().revision()).isEqualTo(191);
    }

    @Test
    void aPinKeepsItsSnapshotAndTheChangesUpToItsRevision() {
        objects.addAll(List.of(
                snapshot(228).marker(Kind.VERIFIED, at(229)), snapshot(24).pin(33)));

        assertThat(prunedAt(241).all().headSet(snapshot(100)))
                .containsExactlyInAnyOrder(
                        Name.start(1),
                        Name.changes(1, 21),
                        snapshot(24),
                        snapshot(24).pin(33),
                        Name.changes(1, 26),
                        Name.changes(1, 31));
    }

    /** Of an idle cluster, up to hour 300. */
    private void secondGeneration(long revision, long firstHour) {
        objects.add(Name.start(2));
        for (long hour = firstHour; hour < 300; hour += 12) {
            Name snapshot = Name.snapshot(2, revision, at(hour));
            objects.addAll(List.of(snapshot, snapshot.marker(Kind.VERIFIED, at(hour))));
        }
    }

    private Catalog prunedAt(long hour) {
        List<Name> expired =
                RULES.expired(catalog(), RULES.horizon(catalog(), at(hour)).orElseThrow());
        assertThat(expired).isSorted();
        expired.forEach(objects::remove);
        return catalog();
    }

    private Catalog catalog() {
        return new Catalog(objects.stream().collect(Collectors.toMap(Name::toString, name -> 1L)));
    }

    private static Name snapshot(long hour) {
        return Name.snapshot(1, hour, at(hour));
    }

    private static Instant at(long hour) {
        return Instant.EPOCH.plus(Duration.ofHours(hour));
    }
}
