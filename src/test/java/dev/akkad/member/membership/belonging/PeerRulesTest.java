package dev.akkad.member.membership.belonging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.membership.belonging.PeerRules.Admission;
import dev.akkad.member.membership.belonging.PeerRules.Peer;
import dev.akkad.member.membership.belonging.PeerRules.Topic;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A lineage is written as its id and its snapshot. The ids are a and b, the snapshots s and t, e stands for an empty
 * founding, and ? for what is not known. A dash is a silent peer.
 */
final class PeerRulesTest {
    private static final Map<Character, Long> NUMBERS =
            Map.of('?', 0L, 'e', Lineage.NO_SNAPSHOT, 'a', 0xaL, 'b', 0xbL, 's', 0x51L, 't', 0x52L);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # self             | ping | message | topic            | admission
            founded            | ae   | a?      | OTHER            | ADMITTED
            founded            | -    | a?      | OTHER            | ADMITTED
            founded            | ??   | ??      | OTHER            | ADMITTED
            founded            | be   | b?      | OTHER            | OTHER_HISTORY
            founded            | ae   | b?      | OTHER            | OTHER_HISTORY
            founded            | ?s   | ??      | OTHER            | OTHER_SNAPSHOT
            founded            | ?s   | ??      | QUESTION         | ADMITTED
            founded            | be   | ??      | QUESTION         | OTHER_HISTORY
            founded            | ae   | ??      | REMOVAL          | ADMITTED
            founded            | ae   | ??      | BARE_REMOVAL     | OTHER_HISTORY
            founded            | ??   | ??      | BARE_REMOVAL     | ADMITTED
            founded            | -    | ??      | BARE_REMOVAL     | UNPROVEN_REMOVAL
            newcomer           | be   | b?      | OTHER            | ADMITTED
            newcomer           | -    | ??      | BARE_REMOVAL     | ADMITTED
            newcomer           | as   | ??      | KNOWN_AS_STARTED | ADMITTED
            lone founder       | ae   | a?      | OTHER            | OTHER_HISTORY
            lone founder       | ?e   | ??      | OTHER            | ADMITTED
            restored           | ?s   | ??      | OTHER            | ADMITTED
            restored           | ?t   | ??      | OTHER            | OTHER_SNAPSHOT
            restored           | -    | a?      | OTHER            | UNANNOUNCED
            restored           | b?   | b?      | OTHER            | UNPROVEN
            restored           | a?   | a?      | OTHER            | UNCONFIRMED
            restored           | as   | a?      | OTHER            | UNCONFIRMED
            restored           | as   | ??      | KNOWN_AS_NEW     | HAS_NOT_SERVED
            restored           | as   | ??      | KNOWN_AS_STARTED | HAS_SERVED
            restored           | as   | ??      | REMOVAL          | WAS_REMOVED
            restored           | -    | ??      | REMOVAL          | UNPROVEN_REMOVAL
            restored published | as   | ??      | KNOWN_AS_STARTED | HAS_NOT_SERVED
            restored running   | as   | a?      | OTHER            | ADMITTED
            restored new in a  | as   | a?      | OTHER            | ADMITTED
            restored old in a  | as   | a?      | OTHER            | OTHER_HISTORY
            restored as a      | -    | a?      | OTHER            | ADMITTED
            restored as a      | -    | ??      | OTHER            | UNANNOUNCED
            """)
    void aMessage(String self, String ping, String message, Topic topic, Admission expected) {
        assertThat(PeerRules.ofMessage(self(self), new Peer(announced(ping), lineage(message)), topic))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"restored, ?s, true", "restored, -, false", "restored, as, false", "restored new in a, as, true"})
    void aRestoredMemberAddressesOnlyWhomItAdmits(String self, String ping, boolean expected) {
        assertThat(PeerRules.mayAddress(self(self), new Peer(announced(ping), Lineage.UNKNOWN)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # own | theirs | voters     | reason
            ae    | be     | - be be    | has history a, but the majority has history b
            ae    | be     | - be ae    |
            ae    | be     | - be       |
            ae    | be     | - be b?    | the majority has history b
            ?s    | ?t     | - ?t ?t    | restored from another snapshot
            ?s    | ?t     | - ?t ?e    |
            ?s    | as     | - as as    | has served in history a before
            """)
    void aMemberExitsIfAMajorityHasOneOtherHistory(String own, String theirs, String voters, String reason) {
        List<Optional<Lineage>> announced =
                Arrays.stream(voters.split(" ")).map(PeerRulesTest::announced).toList();

        Optional<String> found = PeerRules.exitReason(lineage(own), lineage(theirs), announced);

        if (reason == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found).get().asString().contains(reason);
        }
    }

    private static Self self(String name) {
        return switch (name) {
            case "founded" -> new Self.Named(lineage("ae"));
            case "restored as a" -> new Self.Named(lineage("as"));
            case "newcomer" -> new Self.Newcomer(lineage("?e"));
            case "lone founder" -> new Self.LoneFounder(lineage("?e"));
            case "restored" -> restored(false, false, Map.of());
            case "restored running" -> restored(true, false, Map.of());
            case "restored published" -> restored(false, true, Map.of());
            case "restored new in a" -> restored(false, false, Map.of(0xaL, false));
            case "restored old in a" -> restored(false, false, Map.of(0xaL, true));
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Some peer announces that history a began with its snapshot. */
    private static Self restored(boolean hasRun, boolean isPublished, Map<Long, Boolean> hasServedIn) {
        return new Self.Restored(lineage("?s"), hasRun, isPublished, Set.of(0xaL), hasServedIn);
    }

    private static Optional<Lineage> announced(String ping) {
        return ping.equals("-") ? Optional.empty() : Optional.of(lineage(ping));
    }

    private static Lineage lineage(String text) {
        return Lineage.of(NUMBERS.get(text.charAt(0)), NUMBERS.get(text.charAt(1)));
    }
}
