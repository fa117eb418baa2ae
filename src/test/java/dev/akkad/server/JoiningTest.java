package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.remote.Roster;
import dev.akkad.server.config.InitialCluster;
import dev.akkad.server.flags.StartupException;
import dev.akkad.store.directory.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks a joining member's flags against the running cluster; mismatches get etcd's errors. */
class JoiningTest {
    private static final MemberRecord ONE =
            new MemberRecord(0xa1, "m1", List.of("http://h:1"), List.of("http://c:1"), false);
    private static final MemberRecord NEW = new MemberRecord(0xb2, "", List.of("http://h:2"), List.of(), true);

    private static Identity join(String cluster, MemberRecord... members) {
        return Joining.identity("m2", InitialCluster.parse(cluster), new Roster(0xc3, List.of(members)), id -> {});
    }

    @Test
    void theIdsAreThoseOfTheRunningCluster() {
        assertThat(join("m1=http://h:1,m2=http://h:2", ONE, NEW)).isEqualTo(new Identity(0xc3, 0xb2, "m2"));
    }

    @Test
    void aMemberThatWasNotAddedIsRefused() {
        assertThatThrownBy(() -> join("m1=http://h:1,m2=http://h:2", ONE))
                .isInstanceOf(StartupException.class)
                .hasMessage(
                        "error validating peerURLs {ClusterID:c3 Members:[&{ID:a1 RaftAttributes:{PeerURLs:[http://h:1]"
                                + " IsLearner:false} Attributes:{Name:m1 ClientURLs:[http://c:1]}}]"
                                + " RemovedMemberIDs:[]}: member count is unequal");
    }

    @Test
    void everyMemberMustBeNamedAtItsAddress() {
        assertThatThrownBy(() -> join("m1=http://h:9,m2=http://h:2", ONE, NEW))
                .hasMessageEndingWith("PeerURLs: no match found for existing member (a1, [http://h:1]),"
                        + " last resolver error (<nil>)");
        assertThatThrownBy(() -> join("m1=http://h:1,x=http://h:2", ONE, NEW))
                .hasMessage("couldn't find local name \"m2\" in the initial cluster configuration");
    }

    @Test
    void anAlreadyBootstrappedMemberIsRefused() {
        MemberRecord started = new MemberRecord(0xb2, "m2", List.of("http://h:2"), List.of("http://c:2"), false);

        assertThatThrownBy(() -> join("m1=http://h:1,m2=http://h:2", ONE, started))
                .hasMessage("member b2 has already been bootstrapped");
    }

    /** As {@code member add} prints them: one, and several. */
    @Test
    void othersThatHaveNotStartedYetHaveNoName() {
        MemberRecord second = new MemberRecord(0xb3, "", List.of("http://h:3"), List.of(), false);
        MemberRecord third = new MemberRecord(0xb4, "", List.of("http://h:4"), List.of(), false);

        assertThat(join("m1=http://h:1,=http://h:3,m2=http://h:2", ONE, NEW, second))
                .isEqualTo(new Identity(0xc3, 0xb2, "m2"));
        assertThat(join("m1=http://h:1,=http://h:3,=http://h:4,m2=http://h:2", ONE, NEW, second, third))
                .isEqualTo(new Identity(0xc3, 0xb2, "m2"));
        assertThatThrownBy(() -> join("m1=http://h:1,=http://h:3,=http://h:5,m2=http://h:2", ONE, NEW, second, third))
                .hasMessageContaining("no match found for existing member (b4, [http://h:4])");
    }
}
