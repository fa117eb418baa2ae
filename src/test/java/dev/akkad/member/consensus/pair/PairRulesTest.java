package dev.akkad.member.consensus.pair;

import static dev.akkad.member.consensus.pair.Setting.without;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.consensus.pair.PairReport.Claim;
import dev.akkad.member.consensus.pair.PairRules.ClaimReason;
import dev.akkad.member.consensus.witness.Marker;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.consensus.witness.WitnessId;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.raft.ConfigChange;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The decisions, as changes to a healthy {@link Setting}. */
final class PairRulesTest {
    private final Setting pair = new Setting();

    @ParameterizedTest
    @CsvSource({"LEADER, FIT, 2", "FOLLOWER, FIT, 3", "NONE, FIT, 10", "LEADER, STRAINED, 12"})
    void theWaitBeforeAClaim(Outage.LastRole role, Fitness fitness, int elections) {
        pair.losePeer().lastRole = role;
        pair.fitness = fitness;

        pair.outage = elections - 0.1;
        assertThat(PairRules.claimReason(pair.facts())).isEmpty();
        pair.outage = elections;
        assertThat(PairRules.claimReason(pair.facts())).contains(ClaimReason.PEER_FAILED);
    }

    @ParameterizedTest
    @CsvSource({"false, 9, false", "false, 10, true", "true, 0, true"})
    void aClaimFromBeforeTheStartWaitsForThePeer(boolean hearsPeer, int now, boolean claims) {
        pair.lastRole = Outage.LastRole.NONE;
        pair.claim = Claim.OPEN;
        pair.hearsPeer = hearsPeer;
        pair.now = now;

        assertThat(PairRules.claimReason(pair.facts()).isPresent()).isEqualTo(claims);
    }

    static Stream<Named<Consumer<Setting>>> obstacles() {
        return Stream.of(
                Named.of("no committed pairing", s -> s.mayClaim = false),
                Named.of("unfit", s -> s.fitness = Fitness.UNFIT),
                Named.of("stopping", s -> s.isLeaving = true),
                Named.of("another witness than its peer's", s -> s.seesPeer = false),
                Named.of("its peer has lost to a claim that it does not know", s -> s.peerClaim = Claim.LOST),
                Named.of("beaten", s -> s.claim = Claim.LOST),
                Named.of("a later change", s -> s.peerChangeLead = 1),
                Named.of("a commit beyond the log", s -> s.peerCommitted++),
                Named.of("removed", s -> s.belonging = Facts.Belonging.REMOVED),
                Named.of("another history", s -> s.belonging = Facts.Belonging.CONTESTED));
    }

    @ParameterizedTest
    @MethodSource("obstacles")
    void noOutageIsLongEnough(Consumer<Setting> obstacle) {
        pair.outage = 99;
        obstacle.accept(pair);

        assertThat(PairRules.claimReason(pair.facts())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, NONE, false, 0,",
        "OPEN, NONE, false, 0, OPEN_CLAIM",
        "OPEN, LOST, false, 0, OPEN_CLAIM",
        "NONE, NONE, true, 0, PEER_STOPS",
        "NONE, LOST, true, -1,"
    })
    void aClaimBesideAWorkingPeer(Claim own, Claim peers, boolean peerStops, int lead, ClaimReason reason) {
        pair.claim = own;
        pair.peerClaim = peers;
        pair.isPeerLeaving = peerStops;
        pair.peerChangeLead = lead;

        assertThat(PairRules.claimReason(pair.facts())).isEqualTo(Optional.ofNullable(reason));
    }

    @ParameterizedTest
    @CsvSource({
        ", true, 0, true",
        ", false, 0, false",
        ", false, 99, true",
        "UNCHECKED, true, 0, false",
        "UNREACHABLE, true, 99, true",
        "UNREACHABLE, false, 99, false",
        "NOT_SET_UP, false, 99, false"
    })
    void theStartCheck(Obstacle witness, boolean hearsPeer, int now, boolean passes) {
        pair.membership = without(2);
        pair.access = witness;
        pair.hearsPeer = hearsPeer;
        pair.now = now;

        assertThat(PairRules.passesStartCheck(pair.facts())).isEqualTo(passes);
        assertThat(PairRules.exitReason(pair.facts())).isEmpty();
    }

    static Stream<Named<Consumer<Setting>>> rivals() {
        return Stream.of(
                Named.of("a fence", s -> s.access = Obstacle.FENCED),
                Named.of("a later claim", s -> s.access = Obstacle.OUTDATED),
                Named.of(
                        "another name in its claim",
                        s -> s.owner = Optional.of(new WitnessClient.Owner(2, OptionalLong.empty()))),
                Named.of("another sole voter", s -> s.isPeerAlone = true),
                Named.of("a commit beyond the log", s -> s.peerCommitted++),
                Named.of("a forcing", s -> s.belonging = Facts.Belonging.FORCED_OUT));
    }

    @ParameterizedTest
    @MethodSource("rivals")
    void onlyASoleVoterExits(Consumer<Setting> rival) {
        rival.accept(pair);
        assertThat(PairRules.exitReason(pair.facts())).isEmpty();

        pair.membership = without(2);
        assertThat(PairRules.exitReason(pair.facts())).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "9, 0, false, false, false",
        "10, 0, false, false, true",
        "19, 1, false, false, false",
        "60, 99, false, false, true",
        "60, 0, false, true, false",
        "0, 3, true, false, true"
    })
    void thePromotion(int inSync, int relapses, boolean stops, boolean peerStops, boolean promotes) {
        pair.membership = without(2);
        pair.isLeaving = stops;
        pair.isPeerLeaving = peerStops;

        assertThat(PairRules.promotes(pair.facts(), inSync, relapses)).isEqualTo(promotes);
    }

    /** This history is 6, was forced from 5, and was paired at the index 1. */
    @ParameterizedTest
    @CsvSource({
        "6, 0, true, false, FENCE",
        "6, 0, false, false, KEEP",
        "6, 1, true, false, KEEP",
        "5, 9, true, true, FENCE",
        "5, 9, true, false, FOREIGN",
        "4, 0, true, true, FOREIGN"
    })
    void otherIdsInTheWitness(
            long history, long index, boolean isConfirmed, boolean owesFence, PairRules.OtherId fate) {
        pair.isConfirmed = isConfirmed;
        Lineage lineage = Lineage.ofId(5).forced(6, 1, 1, 1);

        assertThat(PairRules.judge(
                        new WitnessId(3, new Marker(history, index, 0), Set.of(), false),
                        pair.facts().view(),
                        lineage,
                        Notes.NONE.withFenceOwed(owesFence)))
                .isEqualTo(fate);
    }

    @ParameterizedTest
    @CsvSource({
        ", NONE, NONE, 0, 99, false",
        "UNCHECKED, NONE, NONE, 0, 4, true",
        "UNCHECKED, NONE, NONE, 0, 5, false",
        "UNCHECKED, NONE, NONE, 1, 0, false",
        "UNREACHABLE, NONE, NONE, 0, 0, false",
        "OUTDATED, NONE, NONE, 0, 99, true",
        "OUTDATED, NONE, NONE, 1, 99, false",
        ", LOST, NONE, 0, 99, true",
        ", LOST, LOST, 0, 99, true",
        ", LOST, OPEN, -1, 99, true",
        ", LOST, OPEN, 0, 99, false",
        ", LOST, NONE, 1, 99, false"
    })
    void whenAMemberFormsNoMajorityWithItsPeer(
            Obstacle witness, Claim own, Claim peers, int lead, int now, boolean ignores) {
        pair.access = witness;
        pair.claim = own;
        pair.peerClaim = peers;
        pair.peerChangeLead = lead;
        pair.now = now;

        assertThat(PairRules.ignoresPeer(pair.facts(), /* isStarting= */ true)).isEqualTo(ignores);
    }

    /** No report reaches it, so nothing would end that. */
    @Test
    void aLearnerThatHasMissedATakeoverIgnoresNobody() {
        pair.membership = Setting.after(Setting.PAIRED, ConfigChange.Type.ADD_LEARNER, 3);
        pair.self = 3;
        pair.claim = Claim.LOST;

        assertThat(PairRules.ignoresPeer(pair.facts(), /* isStarting= */ true)).isFalse();
    }

    @Test
    void aReportIsReadWithLaterFieldsButNotInPart() {
        pair.access = Obstacle.FENCED;
        PairReport report = pair.facts().own();
        byte[] bytes = report.encode().toByteArray();

        int lengthIn030 = bytes.length - 25;
        for (int length = 0; length < bytes.length + 3; length++) {
            Optional<PairReport> read = PairReport.decode(Bytes.wrap(Arrays.copyOf(bytes, length)));
            if (length == lengthIn030) {
                assertThat(read.orElseThrow().sharing()).isEmpty();
            } else {
                assertThat(read).isEqualTo(length < bytes.length ? Optional.empty() : Optional.of(report));
            }
        }
    }
}
