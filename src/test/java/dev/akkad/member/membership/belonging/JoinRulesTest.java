package dev.akkad.member.membership.belonging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.belonging.JoinRequest.State;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class JoinRulesTest implements JoinRules.Leader {
    private static final long HISTORY = 0xa1;
    private static final long DATA_BYTES = 100;
    private static final long NONCE = 7;

    private final List<MemberRecord> members = new ArrayList<>(List.of(member(1, "a"), member(2, "b"), member(3, "c")));
    private final Set<Long> removed = new HashSet<>();
    private final Map<Long, List<String>> replaced = new HashMap<>();
    private final List<Long> corrupt = new ArrayList<>();
    private boolean isEnabled = true;
    private boolean hasAuth;
    private boolean verifiesCertificates;
    private boolean isPaused;
    private boolean hasCredential;
    private boolean isHeard;
    private boolean isDialled;
    private Duration absence = Duration.ofHours(1);
    private Optional<Duration> presence = Optional.of(AutopilotSettings.GRACE);
    private Optional<String> obstacle = Optional.empty();
    private JoinRequest.Disk disk = disk(State.EMPTY, DATA_BYTES, false);
    private long lostId;

    @Test
    void aMemberIsRemovedOnlyWhenItIsAbsentAndTheAskerWasAtItsUrlThroughTheGracePeriod() {
        assertThat(next("c")).isEqualTo(new JoinRules.Remove(3));
        presence = Optional.of(AutopilotSettings.GRACE.minusMillis(1));
        waits("c", "--autopilot-grace-period");
        presence = Optional.empty();
        waits("c", "has not found this process");
        presence = Optional.of(Duration.ofHours(1));
        absence = JoinRules.ABSENCE.minusMillis(1);
        waits("c", "unreachable");
    }

    @Test
    void whatWouldStopTheSuccessorStopsTheRemoval() {
        obstacle = Optional.of("the hashes differ");
        waits("c", "the hashes differ");
        disk = disk(State.EMPTY, DATA_BYTES - 1, false);
        waits("c", "no room for a copy");
        disk = disk(State.EMPTY, DATA_BYTES, false);
        members.add(new MemberRecord(4, "replica", urls("replica"), List.of(), true));
        waits("c", "--max-learners");
    }

    @Test
    void aDamagedMemberIsRemovedWithoutRoomButNotAddedAgain() {
        disk = disk(State.DAMAGED, 0, true);
        assertThat(next("c")).isEqualTo(new JoinRules.Remove(3));
        replace(3, "c");
        assertThat(next("c")).isEqualTo(new JoinRules.TurnAway(JoinAnswer.Kind.BLOCKED));
        disk = disk(State.DAMAGED, 0, false);
        waits("c", "no room for a copy");
    }

    @Test
    void anAlarmThatStopsAllWritesDoesNotWaitForAPlaceAsLearner() {
        disk = disk(State.DAMAGED, DATA_BYTES, false);
        members.add(new MemberRecord(4, "replica", urls("replica"), List.of(), true));
        waits("c", "--max-learners");
        corrupt.add(3L);
        assertThat(next("c")).isEqualTo(new JoinRules.Remove(3));
    }

    @Test
    void onlyTheProcessThatAskedGetsTheNewId() {
        replace(3, "c");
        long id = ((JoinRules.AddLearner) next("c")).memberId();
        members.add(new MemberRecord(id, "", urls("c"), List.of(), true));

        assertThat(next("c")).isEqualTo(new JoinRules.Admit(id));
        assertThat(decide(request("c", urls("c"), NONCE + 2), false)).isEqualTo(new JoinRules.Remove(id));

        replace(id, "c");
        assertThat(((JoinRules.AddLearner) next("c")).memberId()).isNotEqualTo(id);
    }

    @Test
    void aMemberReturnsAtANewAddressButTakesNoOthersUrl() {
        assertThat(decide(request("c", urls("x"), NONCE), false)).isEqualTo(new JoinRules.Remove(3));
        assertThat(decide(request("c", urls("b"), NONCE), true).toString()).contains("another name");
        assertThat(decide(request("x", urls("c"), NONCE), true).toString()).contains("another name");
        replace(3, "x");
        assertThat(decide(request("c", urls("x"), NONCE), false)).isInstanceOf(JoinRules.AddLearner.class);
    }

    @Test
    void aNewAddressNeedsACredentialWhereAnythingIsGuarded() {
        verifiesCertificates = true;

        assertThat(decide(request("c", urls("x"), NONCE), false).toString()).contains("a new address needs");
        assertThat(decide(request("c", urls("x"), NONCE), true)).isEqualTo(new JoinRules.Remove(3));
        assertThat(next("c")).isEqualTo(new JoinRules.Remove(3));
    }

    @Test
    void aRemovedIdIsNoCredentialAndNothingIsDialledForAStranger() {
        removed.add(9L);
        lostId = 9;
        waits("x", "a new name needs");
        hasAuth = true;
        waits("c", "authentication is on");
        assertThat(isDialled).isFalse();
        hasCredential = true;
        assertThat(next("x")).isInstanceOf(JoinRules.AddLearner.class);
        assertThat(next("c")).isEqualTo(new JoinRules.Remove(3));
    }

    @Test
    void aMemberThatAnOperatorAddedIsAdmittedUnlessItHasRun() {
        members.add(new MemberRecord(4, "", urls("d"), List.of(), true));
        hasAuth = true;
        isEnabled = false;
        assertThat(next("d")).isEqualTo(new JoinRules.Admit(4));
        presence = Optional.empty();
        waits("d", "has not found this process");
        isHeard = true;
        waits("d", "without --autopilot");
    }

    @Test
    void aRemovedMemberRejoinsOnlyIfItWasReplacedAtItsOwnAddress() {
        disk = disk(State.REMOVED, DATA_BYTES, false);
        lostId = 3;
        members.remove(2);
        assertThat(next("c")).isEqualTo(new JoinRules.TurnAway(JoinAnswer.Kind.DISMISSED));
        replace(3, "x");
        waits("c", "has moved to http://x:2380");
        replace(3, "c");
        assertThat(next("c")).isInstanceOf(JoinRules.AddLearner.class);
    }

    @Test
    void filesOfAnotherHistoryAreNotReplaced() {
        disk = new JoinRequest.Disk(State.DAMAGED, 0xb2, DATA_BYTES, false);
        waits("c", "history b2, but the cluster's is a1");
    }

    @Test
    void nothingChangesDuringAPause() {
        isPaused = true;
        waits("c", "paused");
    }

    private void waits(String name, String reason) {
        assertThat(next(name)).isInstanceOf(JoinRules.Wait.class).asString().contains(reason);
    }

    private void replace(long id, String successorHost) {
        members.removeIf(member -> member.id() == id);
        removed.add(id);
        replaced.put(id, urls(successorHost));
    }

    private JoinRules.Step next(String name) {
        return decide(request(name, urls(name), NONCE), hasCredential);
    }

    private JoinRules.Step decide(JoinRequest request, boolean isProven) {
        JoinRules.Step step = rules().next(request, isProven);
        if (step instanceof JoinRules.Dial dial) {
            isDialled = true;
            step = rules().afterDial(request, dial, presence);
        }
        return step instanceof JoinRules.Vet vet ? rules().afterVetting(request, vet, obstacle) : step;
    }

    private JoinRequest request(String name, List<String> urls, long nonce) {
        return new JoinRequest(name, urls, 0, 0, nonce, lostId, urls("a"), disk, "", null, "");
    }

    private JoinRules rules() {
        return new JoinRules(
                new AutopilotSettings(
                        isEnabled,
                        0,
                        Map.of(),
                        Duration.ZERO,
                        0,
                        urls("a"),
                        AutopilotSettings.GRACE,
                        Optional.empty(),
                        verifiesCertificates),
                new JoinRules.Cluster(
                        Lineage.of(HISTORY, 0),
                        OptionalLong.empty(),
                        members,
                        removed,
                        replaced,
                        corrupt,
                        hasAuth,
                        isPaused,
                        1,
                        DATA_BYTES),
                this);
    }

    private static JoinRequest.Disk disk(State state, long spareBytes, boolean isBlocked) {
        return new JoinRequest.Disk(state, state == State.EMPTY ? 0 : HISTORY, spareBytes, isBlocked);
    }

    private static MemberRecord member(long id, String name) {
        return new MemberRecord(id, name, urls(name), List.of("http://" + name + ":2379"), false);
    }

    private static List<String> urls(String name) {
        return List.of("http://" + name + ":2380");
    }

    @Override
    public boolean wasEverHeard(long member) {
        return isHeard;
    }

    @Override
    public boolean isAbsent(long member, Duration atLeast) {
        return absence.compareTo(atLeast) >= 0;
    }
}
