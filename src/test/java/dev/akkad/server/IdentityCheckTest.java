package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.port.Probe;
import dev.akkad.member.peer.remote.Roster;
import dev.akkad.store.directory.Identity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Member 1 of cluster {@link #OURS} checks itself; its flags name the URL "a". */
final class IdentityCheckTest {
    private static final long OURS = 7;
    private static final long OTHER = 8;

    private final Map<String, Roster> rosters = new HashMap<>();
    private final Map<String, Probe.Responder> responders = new HashMap<>();
    private final Probe probe = new Probe() {
        @Override
        public Optional<Responder> responder(List<String> urls) {
            return Optional.ofNullable(responders.get(urls.get(0)));
        }

        @Override
        public List<Roster> rosters(List<List<String>> peers) {
            return peers.stream()
                    .flatMap(urls -> Stream.ofNullable(rosters.get(urls.get(0))))
                    .toList();
        }
    };

    private void listedAt(String url, long cluster, String... by) {
        MemberRecord member = new MemberRecord(1, "m1", List.of(url), List.of("client"), false);
        Stream.of(by).forEach(peer -> rosters.put(peer, new Roster(cluster, List.of(member))));
    }

    private void runsAt(String url, long cluster, long member, boolean isOlder) {
        responders.put(url, new Probe.Responder(new Greeting(cluster, member), isOlder));
    }

    private String verdict(boolean isLogEmpty, String... peers) {
        List<List<String>> urls = Stream.of(peers).map(List::of).toList();
        return new IdentityCheck(new Identity(OURS, 1, "m1"), isLogEmpty, List.of("a"), urls)
                .conflict(probe)
                .map(conflict -> conflict.isDuplicate() ? "duplicate" : "wiped")
                .orElse("stays");
    }

    @Test
    void aDuplicateIsFoundWhereverTheOriginalHasMoved() {
        listedAt("z", OURS, "z", "b");
        runsAt("z", OURS, 1, true);
        assertThat(verdict(false, "b", "c")).isEqualTo("duplicate");
    }

    @Test
    void theOriginalAndARestartedMemberStay() {
        listedAt("a", OURS, "a", "b", "c");
        assertThat(verdict(false, "b", "c")).as("it cannot reach its own URL").isEqualTo("stays");
        runsAt("a", OURS, 1, false);
        assertThat(verdict(false, "b", "c")).isEqualTo("stays");
    }

    @Test
    void anotherMemberAtItsUrlIsNoOriginal() {
        listedAt("a", OURS, "a", "b", "c");
        runsAt("a", OURS, 2, true);
        assertThat(verdict(false, "b", "c")).isEqualTo("stays");
        runsAt("a", OTHER, 1, true);
        assertThat(verdict(false, "b", "c")).isEqualTo("stays");
    }

    @Test
    void aMovedMemberStaysBesideItsOldProcessIfAnybodyKnowsOfTheMove() {
        runsAt("old", OURS, 1, true);
        runsAt("a", OURS, 1, false);
        for (String informed : List.of("old", "b", "c")) {
            listedAt("old", OURS, "old", "b", "c");
            listedAt("a", OURS, informed);
            assertThat(verdict(false, "b", "c")).as(informed).isEqualTo("stays");
        }
    }

    @Test
    void neitherAMinorityNorTheOtherProcessAloneIsBelieved() {
        listedAt("a", OURS, "a", "b");
        runsAt("a", OURS, 1, true);
        assertThat(verdict(false, "b", "c", "d", "e")).isEqualTo("stays");
        assertThat(verdict(false)).isEqualTo("stays");
    }

    @Test
    void aFounderStaysUntilItsClusterCannotHaveAMajority() {
        listedAt("a", OTHER, "b");
        assertThat(verdict(true, "b", "c")).isEqualTo("stays");
        listedAt("a", OTHER, "c");
        assertThat(verdict(true, "b", "c")).isEqualTo("wiped");
        runsAt("a", OTHER, 1, true);
        assertThat(verdict(true, "b", "c")).isEqualTo("duplicate");
    }

    @Test
    void aMemberWithALogStaysWhileTheOthersAreRestored() {
        listedAt("a", OTHER, "b", "c");
        assertThat(verdict(false, "b", "c")).isEqualTo("stays");
    }

    @Test
    void aClusterThatLacksItsUrlOrNeverServedEndsNoFounder() {
        listedAt("z", OTHER, "b");
        assertThat(verdict(true, "b")).isEqualTo("stays");
        rosters.put("b", new Roster(OTHER, List.of(new MemberRecord(1, "m1", List.of("a"), List.of(), false))));
        assertThat(verdict(true, "b")).isEqualTo("stays");
    }
}
