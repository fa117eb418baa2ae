package dev.akkad.member.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.belonging.JoinRequest.State;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.JoinSecret;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class JoinerTest {
    private static final JoinSecret SECRET = new JoinSecret("sixteen bytes or more");
    private static final Map<String, List<String>> FOUNDERS =
            Map.of("a", List.of("http://a:2380"), "b", List.of("http://b:2380"), "c", List.of("http://c:2380"));

    private final Joiner a = joiner("a", 1);
    private final Joiner b = joiner("b", 3);
    private final Joiner c = joiner("c", 5);
    /** Where each name leads. */
    private final Map<String, Joiner> names = new HashMap<>(Map.of("a", a, "b", b, "c", c));

    @Test
    void onlyTheTwinAtTheFoundersUrlFounds() {
        Joiner twin = joiner("c", 7);
        List.of(a, b, c, twin).forEach(this::round);

        assertThat(round(twin)).asString().contains("has not found this process at its peer URL");
        assertThat(round(c)).isEqualTo(new Joiner.Found(Map.of("a", 1L, "b", 3L)));
    }

    @Test
    void anAnswerDoesNotCountForTheFounderWhoseNameLedThere() {
        for (Joiner misled : List.of(b, c, b, c)) {
            names.put("a", misled);
            assertThat(round(b)).asString().contains("a: its URL leads to");
            assertThat(round(c)).asString().contains("a: its URL leads to");
        }
    }

    @Test
    void aRemovedMemberAsksAsTheLastReleaseExpects() {
        Joiner removed = joiner("c", 7, State.REMOVED);
        JoinRequest request = removed.requests(0, 0, false).get("a");

        assertThat(request.token()).isNotZero();
        assertThat(request.clusterId()).isNotEqualTo(8);
        assertThat(request.hasToken(0)).isTrue();
    }

    @Test
    void oneFoundersVetoKeepsAllFromFounding() {
        c.veto(Optional.of("the backup holds a cluster"));
        assertThat(c.decide(new TreeMap<>()))
                .as("alone, it may be about to join")
                .isInstanceOf(Joiner.Wait.class);

        for (int i = 0; i < 3; i++) {
            assertThat(round(c)).isInstanceOf(Joiner.ConsultBackup.class);
            for (String other : List.of("a", "b")) {
                assertThat(round(names.get(other))).asString().contains("c: the backup holds a cluster");
            }
        }

        c.veto(Optional.empty());
        assertThat(round(c)).isInstanceOf(Joiner.Found.class);
    }

    @Test
    void foundersThatEachLeaveTheBackupToAnotherDoNotFound() {
        Map.of("a", "c", "b", "a", "c", "a")
                .forEach((name, consults) ->
                        names.put(name, joiner(name, name.hashCode(), State.MAY_FOUND, Optional.of(consults))));

        for (int i = 0; i < 3; i++) {
            for (Joiner each : names.values()) {
                assertThat(round(each)).asString().contains("another --backup-member");
            }
        }
    }

    @Test
    void aSignatureHoldsForOneProcessAtOneAddress() {
        JoinRequest own = c.requests(0, 0, false).get("a");

        assertThat(SECRET.hasSigned(own.claim(), own.signature())).isTrue();
        assertThat(new JoinSecret("another secret").hasSigned(own.claim(), own.signature()))
                .isFalse();
        assertThat(SECRET.hasSigned(JoinRequest.claim("c", List.of("http://x:2380"), own.nonce()), own.signature()))
                .isFalse();
        assertThat(SECRET.hasSigned(JoinRequest.claim("c", own.peerUrls(), 7), own.signature()))
                .isFalse();
    }

    private Joiner.Decision round(Joiner asker) {
        SortedMap<String, JoinAnswer> answers = new TreeMap<>();
        asker.requests(0, 0, false)
                .forEach(
                        (peer, request) -> names.get(peer).handle(request, false, answer -> answers.put(peer, answer)));
        return asker.decide(answers);
    }

    private static Joiner joiner(String name, long nonce) {
        return joiner(name, nonce, State.MAY_FOUND);
    }

    private static Joiner joiner(String name, long nonce, State state) {
        return joiner(name, nonce, state, Optional.empty());
    }

    private static Joiner joiner(String name, long nonce, State state, Optional<String> backupMember) {
        AutopilotSettings settings = new AutopilotSettings(
                true,
                0,
                FOUNDERS,
                Duration.ZERO,
                0,
                FOUNDERS.get(name),
                AutopilotSettings.GRACE,
                Optional.of(SECRET),
                false);
        return new Joiner(new Pilot.Flags(name, 8, false, false, settings, backupMember), nonce, state, 0);
    }
}
