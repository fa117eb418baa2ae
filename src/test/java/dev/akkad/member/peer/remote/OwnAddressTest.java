package dev.akkad.member.peer.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.MemberRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnAddressTest {
    private final OwnAddress own = new OwnAddress(1, "");

    private static List<MemberRecord> members(String... peerUrls) {
        return List.of(
                new MemberRecord(2, "m2", List.of("http://m2:1"), List.of(), false),
                new MemberRecord(1, "m1", List.of(peerUrls), List.of(), false));
    }

    @Test
    void isFollowedWhenItChangesWhileTheMemberRuns() {
        assertThat(own.changedAddress(members("http://m1:1"), 5)).isEmpty();
        assertThat(own.changedAddress(members("http://m1:1"), 6)).isEmpty();
        assertThat(own.changedAddress(members("http://m_1:2"), 7)).contains(new PeerAddress("m_1", 2));
        assertThat(own.changedAddress(members("http://m_1:2"), 8)).isEmpty();
    }

    @Test
    void anOlderChangeIsIgnored() {
        own.changedAddress(members("http://m1:2"), 7);

        assertThat(own.changedAddress(members("http://m1:1"), 6)).isEmpty();
        assertThat(own.changedAddress(members("http://m1:2"), 7)).isEmpty();
    }

    @Test
    void anUnusableAddressIsIgnored() {
        assertThat(own.changedAddress(members("http://[::::]:1"), 5)).isEmpty();
        assertThat(own.changedAddress(members("http://m1:1"), 6)).contains(new PeerAddress("m1", 1));
        assertThat(own.changedAddress(members("http://[::::]:1"), 7)).isEmpty();
        assertThat(own.changedAddress(members(), 8)).isEmpty();
    }

    private static RemoteSettings flags(String advertised, String listening) {
        return RemoteSettings.ofUrls("http://" + advertised, "http://" + listening);
    }

    @Test
    void theStoredAddressOverridesTheFlags() {
        OwnAddress stored = new OwnAddress(1, "http://m1:1");
        PeerAddress m1 = new PeerAddress("m1", 1);

        assertThat(stored.atStart(stored.registered(flags("localhost:2380", "0.0.0.0:1")), false))
                .isEqualTo(flags("m1:1", "0.0.0.0:1"));
        assertThat(stored.atStart(flags("old:1", "0.0.0.0:1"), true))
                .isEqualTo(flags("old:1", "0.0.0.0:1").withAdvertised(m1, new PeerAddress("old", 1)));
        assertThat(own.atStart(flags("m1:1", "0.0.0.0:1"), true)).isEqualTo(flags("m1:1", "0.0.0.0:1"));
    }

    /** The first change received may be the first information about the members at all. */
    @Test
    void changesAreFollowedFromTheStoredAddress() {
        assertThat(new OwnAddress(1, "http://m1:1").changedAddress(members("http://m1:2"), 5))
                .contains(new PeerAddress("m1", 2));
    }

    @Test
    void anAddressWithoutAListenerIsAbandonedSooner() {
        PeerAddress flag = new PeerAddress("m1", 2);

        Duration moved = OwnAddress.patience(flags("m1:1", "0.0.0.0:2").withAdvertised(new PeerAddress("m1", 1), flag));
        Duration renamed =
                OwnAddress.patience(flags("m1:2", "0.0.0.0:2").withAdvertised(new PeerAddress("m2", 2), flag));

        assertThat(moved).isLessThan(renamed);
    }

    @Test
    void thePeersAreAskedOnlyIfTheFlagsNameAnotherAddress() {
        String m2 = "http://m2:1";
        OwnAddress stored = new OwnAddress(1, "http://m1:1", m2);

        assertThat(stored.peersToAsk(flags("new:1", "0.0.0.0:1"), true)).containsExactly(m2);
        assertThat(stored.peersToAsk(flags("m1:1", "0.0.0.0:1"), true)).isEmpty();
        assertThat(stored.peersToAsk(flags("localhost:2380", "0.0.0.0:1"), false))
                .isEmpty();
        assertThat(new OwnAddress(1, "", m2).peersToAsk(flags("new:1", "0.0.0.0:1"), true))
                .isEmpty();
    }

    @Test
    void onlyItsOwnFirstUrlConfirmsAMove() {
        List<MemberRecord> roster = List.of(
                new MemberRecord(1, "m1", List.of("http://a:1", "http://b:1"), List.of(), false),
                new MemberRecord(2, "m2", List.of("http://c:1"), List.of(), false));

        assertThat(own.isListedAt(new PeerAddress("a", 1), roster)).isTrue();
        assertThat(own.isListedAt(new PeerAddress("b", 1), roster)).isFalse();
        assertThat(own.isListedAt(new PeerAddress("c", 1), roster)).isFalse();
    }
}
