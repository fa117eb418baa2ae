package dev.akkad.member.consensus.pair;

import static dev.akkad.member.consensus.pair.Setting.PAIRED;
import static dev.akkad.member.consensus.pair.Setting.TAKEOVER;
import static dev.akkad.member.consensus.pair.Setting.TWO;
import static dev.akkad.member.consensus.pair.Setting.after;
import static dev.akkad.member.consensus.pair.Setting.without;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.consensus.pair.PairReport.Claim;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.health.verdict.PairStatus.Healthy;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.member.health.verdict.PairStatus.OneCopy;
import dev.akkad.member.health.verdict.PairStatus.Suspended;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Membership;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each row changes some of the {@link Setting}. */
final class StatusRulesTest {
    private static final long REVISION = 42;

    static Stream<Arguments> setUps() {
        return Stream.of(
                row("all is well", new Healthy(), s -> {}),
                row("neither flag nor witness", null, s -> {
                    s.membership = TWO;
                    s.access = Obstacle.NOT_CONFIGURED;
                }),
                row("a learner", null, s -> {
                    s.membership = after(PAIRED, ConfigChange.Type.ADD_LEARNER, 3);
                    s.self = 3;
                }),
                row("three voters", new Suspended(), s -> s.membership = after(PAIRED, ConfigChange.Type.ADD_VOTER, 3)),
                row(
                        "never had a peer",
                        noFailover(Obstacle.NO_PEER, 1),
                        s -> s.membership = Membership.ofVoters(List.of(1L))),
                row("a peer that follows and never reports", noFailover(Obstacle.NOT_CONFIGURED, 2), s -> {
                    s.membership = TWO;
                    s.hearsPeer = false;
                }));
    }

    static Stream<Arguments> withBoth() {
        return Stream.of(
                row("its own access", noFailover(Obstacle.UNREACHABLE, 1), s -> s.access = Obstacle.UNREACHABLE),
                row("a lasting obstacle before a passing one", noFailover(Obstacle.NOT_SHARED, 2), s -> {
                    s.access = Obstacle.NOT_SET_UP;
                    s.peerAccess = Obstacle.NOT_SHARED;
                }),
                row(
                        "the peer has not found the token",
                        noFailover(Obstacle.UNCHECKED, 2),
                        s -> s.peerSharing = Optional.of(PairReport.Sharing.NONE)),
                row("a peer without tokens", new Healthy(), s -> s.peerSharing = Optional.empty()),
                row("back after long", noFailover(Obstacle.REDIAL, 1), s -> s.peerAwaitsRedial = true),
                row("the peer stops", noFailover(Obstacle.STOPPING, 2), s -> s.isPeerLeaving = true),
                row("strained", noFailover(Obstacle.STRAINED, 1), s -> s.fitness = Fitness.STRAINED),
                row("an open claim", noFailover(Obstacle.CLAIM_OPEN, 1), s -> s.claim = Claim.OPEN),
                row("an unconfirmed pairing", noFailover(Obstacle.CHANGING, 1), s -> s.isConfirmed = false),
                row("a change in the log", noFailover(Obstacle.CHANGING, 1), s -> s.mayClaim = false));
    }

    static Stream<Arguments> afterAFailure() {
        return Stream.of(
                row("about to take over", noFailover(Obstacle.SILENT, 2), s -> s.losePeer()),
                row("commits hang", noFailover(Obstacle.SILENT, 2), s -> s.outage = 5),
                row("commits hang without a witness", noFailover(Obstacle.UNREACHABLE, 1), s -> {
                    s.outage = 5;
                    s.access = Obstacle.UNREACHABLE;
                }),
                row(
                        "alone without a witness",
                        waiting(Obstacle.UNREACHABLE),
                        s -> s.losePeer().access = Obstacle.UNREACHABLE),
                row("alone and beaten", waiting(Obstacle.CLAIM_LOST), s -> s.losePeer().claim = Claim.LOST),
                row("alone and unfit", waiting(Obstacle.UNFIT), s -> s.losePeer().fitness = Fitness.UNFIT),
                row("alone during a change", waiting(Obstacle.CHANGING), s -> s.losePeer().mayClaim = false),
                row(
                        "alone and forced out",
                        waiting(Obstacle.OTHER_HISTORY),
                        s -> s.losePeer().belonging = Facts.Belonging.FORCED_OUT),
                row(
                        "the survivor",
                        new OneCopy(1, 2, Optional.of(TAKEOVER)),
                        s -> s.losePeer().membership = without(2)),
                row("the survivor before its start check", waiting(Obstacle.UNCHECKED), s -> {
                    s.membership = without(2);
                    s.awaitsStartCheck = true;
                }),
                row("rejoining", new OneCopy(2, 1, Optional.of(TAKEOVER)), s -> s.membership = without(1)),
                row(
                        "absent without the survivor",
                        waiting(Obstacle.CLAIM_LOST),
                        s -> s.losePeer().membership = without(1)),
                row(
                        "the peer was removed",
                        new OneCopy(1, 0, Optional.empty()),
                        s -> s.membership = after(PAIRED, ConfigChange.Type.REMOVE, 2)));
    }

    @ParameterizedTest
    @MethodSource({"setUps", "withBoth", "afterAFailure"})
    void status(Consumer<Setting> change, @Nullable PairStatus expected) {
        Setting setting = new Setting();
        change.accept(setting);

        assertThat(StatusRules.of(setting.facts(), REVISION)).isEqualTo(Optional.ofNullable(expected));
    }

    private static Arguments row(String name, @Nullable PairStatus expected, Consumer<Setting> change) {
        return Arguments.of(Named.of(name, change), expected);
    }

    private static PairStatus noFailover(Obstacle obstacle, long member) {
        return new PairStatus.NoFailover(obstacle, member, "");
    }

    private static PairStatus waiting(Obstacle obstacle) {
        return new PairStatus.Waiting(obstacle, 2, REVISION, "");
    }
}
