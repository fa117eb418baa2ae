package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.remote.Roster;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplacementTest {
    private static MemberRecord member(long id, String name, boolean learner) {
        List<String> clients = name.isEmpty() ? List.of() : List.of("http://c" + id + ":2379");
        return new MemberRecord(id, name, List.of("http://p" + id + ":2380"), clients, learner);
    }

    @Test
    void theCommandsNameTheOthersTheMemberAndItsAddress() {
        Roster roster =
                new Roster(1, List.of(member(0xa1, "m1", false), member(0xa2, "m2", false), member(0xa3, "", false)));

        assertThat(Replacement.lines(roster, 0xa2, "m2", false))
                .hasSize(4)
                .endsWith(
                        "akkadctl --endpoints=http://c161:2379 member remove a2",
                        "akkadctl --endpoints=http://c161:2379 member add m2 --peer-urls=http://p162:2380",
                        "--initial-cluster-state=existing"
                                + " --initial-cluster=m1=http://p161:2380,m2=http://p162:2380,=http://p163:2380");
    }

    @Test
    void aLearnerComesBackAsOne() {
        Roster roster = new Roster(1, List.of(member(1, "m1", false), member(2, "m2", true)));

        assertThat(Replacement.lines(roster, 2, "m2", false).get(2)).endsWith(" --learner");
    }

    @Test
    void oneOfTwoVotersCannotBeRemoved() {
        Roster roster = new Roster(1, List.of(member(1, "m1", false), member(2, "m2", false)));

        assertThat(Replacement.lines(roster, 2, "m2", false).get(0)).contains("--force-new-cluster");
    }

    @Test
    void theCommandsAreQuotedAndGoToVoters() {
        Roster roster = new Roster(1, List.of(member(1, "m1", false), member(2, "m2", true), member(3, "m3", true)));

        assertThat(Replacement.lines(roster, 2, "m 2", false).get(2))
                .startsWith("akkadctl --endpoints=http://c1:2379 member add 'm 2' ");
    }

    @Test
    void aNonMemberGetsNoCommands() {
        assertThat(Replacement.lines(new Roster(1, List.of(member(1, "m1", false))), 2, "m2", false))
                .isEmpty();
    }
}
