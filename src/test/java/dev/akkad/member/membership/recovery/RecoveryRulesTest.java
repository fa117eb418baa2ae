package dev.akkad.member.membership.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.consensus.witness.Marker;
import dev.akkad.member.consensus.witness.WitnessId;
import dev.akkad.member.membership.recovery.Evidence.Witness;
import dev.akkad.member.membership.recovery.Objection.Reason;
import dev.akkad.member.membership.recovery.RecoveryRules.Decision;
import dev.akkad.member.membership.recovery.RecoveryRules.Proceed;
import dev.akkad.member.membership.recovery.RecoveryRules.Refuse;
import dev.akkad.member.membership.recovery.RecoveryRules.Wait;
import dev.akkad.member.membership.recovery.Sighting.Activity;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 1 of the cluster 9 was restored from the snapshot 50, of the history 5. */
final class RecoveryRulesTest {
    private static final long CLUSTER = 9;
    private static final long SNAPSHOT = 50;
    private static final Lineage OLD = Lineage.FOUNDED.named(5, 1);
    private static final Kin FROM_BACKUP = new Kin(Lineage.restored(SNAPSHOT, 2, OLD), 0, Set.of());
    private static final Kin FROM_FILE = new Kin(Lineage.restored(SNAPSHOT, 2, Lineage.UNKNOWN), 0, Set.of(1L, 2L));
    private static final WitnessId OWN = new WitnessId(70, new Marker(5, 3, 5), Set.of(2L), false);
    private static final WitnessId LEFT = new WitnessId(70, OWN.marker(), OWN.members(), true);
    private static final WitnessId STRANGERS = new WitnessId(71, new Marker(6, 3, 6), Set.of(8L), false);
    private static final Proceed PLAIN = new Proceed(List.of(), List.of());

    private Candidate data = new Candidate(CLUSTER, 1, 0, FROM_BACKUP, 100, Set.of());
    private String confirmation = "";

    private Decision decide(Evidence seen) {
        return RecoveryRules.decide(data, seen, /* isFirstLook= */ false, confirmation::equals);
    }

    private static Evidence holding(WitnessId... ids) {
        return new Evidence(List.of(), false, new Witness.Holds(List.of(ids)));
    }

    private static Sighting member(long id, Lineage history, int voters, Activity activity) {
        return new Sighting("m" + id, CLUSTER, id, history, voters, activity);
    }

    private static List<Reason> reasons(Decision decision) {
        return decision instanceof Refuse refuse
                ? refuse.objections().stream().map(Objection::reason).toList()
                : List.of();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 3, IDLE, false",
        "1, 3, IDLE, false",
        "2, 3, IDLE, true",
        "2, 5, IDLE, false",
        "1, 2, IDLE, false",
        "3, 0, IDLE, false",
        "1, 2, SERVING, true",
        "1, 0, SERVING, true",
        "1, 3, FORCING, true"
    })
    void onlyMembersThatCanServeCount(int answering, int voters, Activity activity, boolean refuses) {
        List<Sighting> members = LongStream.range(2, 2 + answering)
                .mapToObj(id -> member(id, OLD, voters, activity))
                .toList();
        Evidence seen = Evidence.of(members, false);

        assertThat(reasons(decide(seen))).isEqualTo(refuses ? List.of(Reason.STILL_SERVES) : List.of());
        assertThat(RecoveryRules.decide(data, seen, /* isFirstLook= */ true, any -> false))
                .isEqualTo(refuses ? Wait.SECOND_LOOK : PLAIN);
    }

    @Test
    void aMemberCountsOnceAndNeverAgainstItself() {
        Sighting other = member(2, OLD, 3, Activity.IDLE);

        assertThat(decide(Evidence.of(List.of(other, other, member(1, OLD, 3, Activity.FORCING)), false)))
                .isEqualTo(PLAIN);
        assertThat(decide(Evidence.of(List.of(member(1, OLD, 3, Activity.SERVING)), false)))
                .isInstanceOf(Refuse.class);
    }

    @Test
    void fellowsAreAwaitedBeforeAFenceAndNeverObject() {
        data = new Candidate(CLUSTER, 1, SNAPSHOT, FROM_BACKUP, 100, Set.of());
        Sighting starting = member(2, Lineage.of(0, SNAPSHOT), 2, Activity.IDLE);
        Sighting serving = member(2, Lineage.of(8, SNAPSHOT), 3, Activity.SERVING);
        Witness own = holding(OWN).witness();
        Sighting watching = member(2, Lineage.of(0, SNAPSHOT), 2, Activity.STARTING);

        assertThat(decide(holding(OWN))).isEqualTo(Wait.FELLOW);
        assertThat(decide(new Evidence(List.of(watching), false, own))).isEqualTo(Wait.FELLOW);
        assertThat(decide(new Evidence(List.of(starting), false, own))).isEqualTo(new Proceed(List.of(70L), List.of()));
        assertThat(decide(new Evidence(List.of(serving), true, own))).isEqualTo(PLAIN);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void onlyTheOwnWitnessIsFenced(boolean isFromBackup) {
        data = new Candidate(CLUSTER, 1, 0, isFromBackup ? FROM_BACKUP : FROM_FILE, 100, Set.of());
        WitnessId successors = new WitnessId(72, new Marker(7, 3, 5), Set.of(8L), false);

        assertThat(decide(holding(OWN))).isEqualTo(new Proceed(List.of(70L), List.of()));
        assertThat(decide(holding(LEFT))).isEqualTo(PLAIN);
        assertThat(decide(holding(LEFT, successors))).isEqualTo(new Proceed(List.of(72L), List.of()));
        assertThat(reasons(decide(holding()))).containsExactly(Reason.WITNESS_EMPTY);
        assertThat(reasons(decide(holding(STRANGERS)))).containsExactly(Reason.WITNESS_FOREIGN);
        assertThat(reasons(decide(holding(LEFT, STRANGERS)))).containsExactly(Reason.WITNESS_FOREIGN);
    }

    private Proceed confirm(Evidence seen) {
        confirmation = ((Refuse) decide(seen)).confirmation();
        return (Proceed) decide(seen);
    }

    @Test
    void aConfirmationFencesOnlyWhatIsShownToBeTheOldClusters() {
        assertThat(confirm(new Evidence(List.of(), true, holding(OWN).witness()))
                        .fence())
                .containsExactly(70L);
        assertThat(confirm(holding(STRANGERS)))
                .matches(proceed -> proceed.fence().isEmpty() && !proceed.owesFence());
        assertThat(confirm(holding().with(new Witness.Unnamed())).owesFence()).isFalse();
        assertThat(confirm(holding().with(new Witness.Unreachable("down"))).owesFence())
                .isTrue();
        assertThat(confirm(holding()).owesFence()).isTrue();
    }

    @Test
    void aConfirmationIsForOneSituationOnOneOccasion() {
        Proceed confirmed = confirm(holding());

        assertThat(decide(holding().with(new Witness.Unreachable("down")))).isInstanceOf(Refuse.class);
        assertThat(decide(new Evidence(List.of(), true, holding().witness()))).isInstanceOf(Refuse.class);
        data = new Candidate(CLUSTER, 1, 0, FROM_BACKUP, 101, Set.of());
        assertThat(decide(holding())).isInstanceOf(Refuse.class);
        data = new Candidate(CLUSTER, 1, 0, FROM_BACKUP, 101, confirmed.overruledKeys());
        assertThat(decide(holding())).isEqualTo(confirmed);
    }

    @Test
    void theConfirmationOfAFailedFenceAlsoPassesTheLookBeforeIt() {
        Evidence readable = new Evidence(List.of(), true, holding(OWN).witness());

        confirm(readable.with(new Witness.Unreachable("read-only")));

        assertThat(decide(readable)).isEqualTo(new Proceed(List.of(70L), List.of(Objection.BACKUP)));
    }

    /** The bytes are stored data. */
    @Test
    void notesKeepTheirEncoding() {
        Notes notes = new Notes(
                true,
                true,
                new Notes.Restore(4, true, Set.of(12L, 14L), List.of("u"), Set.of(13L)),
                new Notes.Claim(6, 7, 8, true),
                new Notes.Token(10, 11));
        Bytes stored =
                Bytes.wrap(HexFormat.of().parseHex("080110011801200428013006380740084801500a580b600c600e680d720175"));

        assertThat(notes.encode()).isEqualTo(stored);
        assertThat(Notes.decode(stored)).isEqualTo(notes);
        assertThat(Notes.decode(Bytes.EMPTY)).isEqualTo(Notes.NONE);
    }
}
