package dev.akkad.member.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.MemberRecord;
import dev.akkad.member.AutopilotSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class JoinRulesTest implements JoinRules.Contact {
    private final List<MemberRecord> members = new ArrayList<>(List.of(member(1, "a"), member(2, "b"), member(3, "c")));
    private final Set<Long> removed = new HashSet<>();
    private boolean isEnabled = true;
    private boolean isHeard = true;
    private boolean isAbsent = true;

    @Test
    void memberIsRemovedOnlyWhenItIsAbsentAndTheJoinerHasNotedItsId() {
        assertThat(((JoinRules.Wait) next("c", 0)).lostId()).isEqualTo(3);
        assertThat(next("c", 2)).isInstanceOf(JoinRules.Wait.class);
        assertThat(next("c", 3)).isEqualTo(new JoinRules.Remove(3));

        isAbsent = false;
        assertThat(next("c", 3).toString()).contains("unreachable");
    }

    @Test
    void nameAndUrlsMustBothMatch() {
        assertThat(rules().next(new JoinRequest("c", urls("x"), 0, 0, 0, 3), true)
                        .toString())
                .contains("not both");
        assertThat(rules().next(new JoinRequest("x", urls("c"), 0, 0, 0, 3), true)
                        .toString())
                .contains("not both");
    }

    @Test
    void strangerNeedsACertificateOrARemovedId() {
        assertThat(next("x", 9).toString()).contains("verified peer certificate");
        assertThat(rules().next(new JoinRequest("x", urls("x"), 0, 0, 0, 0), true))
                .isEqualTo(new JoinRules.AddLearner());
        removed.add(9L);
        assertThat(next("x", 9)).isEqualTo(new JoinRules.AddLearner());
    }

    @Test
    void addedMemberIsAdmittedUnlessItHasRunAndOthersWaitForIt() {
        members.add(new MemberRecord(4, "", urls("d"), List.of(), true));
        assertThat(next("d", 4)).isEqualTo(new JoinRules.Remove(4));
        assertThat(next("d", 0)).isInstanceOf(JoinRules.Wait.class);
        removed.add(9L);
        assertThat(next("x", 9).toString()).contains("--max-learners");

        isHeard = false;
        isEnabled = false;
        assertThat(next("d", 0)).isEqualTo(new JoinRules.Admit(4));
        assertThat(next("c", 3).toString()).contains("without --autopilot");
    }

    private JoinRules.Step next(String name, long lostId) {
        return rules().next(new JoinRequest(name, urls(name), 0, 0, 0, lostId), false);
    }

    private JoinRules rules() {
        return new JoinRules(
                new AutopilotSettings(isEnabled, 0, Map.of(), Duration.ZERO, 0), 1, members, removed, this);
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
    public boolean isAbsent(long member) {
        return isAbsent;
    }
}
