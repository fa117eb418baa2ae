package dev.akkad.member.client.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.AuthChange;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import java.util.List;
import org.junit.jupiter.api.Test;

final class IdentitiesTest {
    private static final Accounts ON = Accounts.of(true, 5, List.of(), List.of());
    private static final Accounts OFF = Accounts.of(false, 5, List.of(), List.of());

    private final Identities identities = new Identities(AuthSettings.DEFAULT, () -> 0, () -> 0);

    private Principal principal(Credentials caller) {
        Identities.Identity identity = identities.of(caller, ON);
        assertThat(identity.error()).isNull();
        return identity.principal();
    }

    @Test
    void callersAreAnonymousWhileAuthenticationIsOff() {
        assertThat(identities.of(Credentials.of("garbage", ""), OFF).principal())
                .isEqualTo(Principal.NOBODY);
        assertThat(identities.of(Credentials.of("garbage", ""), OFF).error()).isNull();
        assertThat(identities.of(Credentials.of(null, "alice"), OFF).principal())
                .isEqualTo(Principal.NOBODY);
    }

    @Test
    void aTokenIdentifiesItsUserWithOrWithoutBearer() {
        identities.tokens().apply(new AuthChange.TokenIssued("abc.9", "alice"));

        assertThat(principal(Credentials.of("abc.9", ""))).isEqualTo(new Principal("alice", 5));
        assertThat(principal(Credentials.of("Bearer abc.9", ""))).isEqualTo(new Principal("alice", 5));
        assertThat(identities.of(Credentials.of("abc.8", ""), ON).error()).isEqualTo(EtcdError.INVALID_TOKEN);
        assertThat(identities.of(Credentials.of("", ""), ON).error()).isEqualTo(EtcdError.INVALID_TOKEN);
    }

    @Test
    void aCertificateNamesAUserAndATokenTakesPrecedence() {
        assertThat(principal(Credentials.of(null, "alice"))).isEqualTo(new Principal("alice", 5));
        assertThat(identities.of(Credentials.of("abc.8", "alice"), ON).error()).isEqualTo(EtcdError.INVALID_TOKEN);
        assertThat(principal(Credentials.of(null, ""))).isEqualTo(Principal.NOBODY);
    }

    @Test
    void noCallerCanActAsTheClusterItself() {
        assertThat(principal(Credentials.SELF)).isEqualTo(Principal.SELF);
        assertThat(Credentials.of(null, "")).isSameAs(Credentials.NOBODY).isNotSameAs(Credentials.SELF);
    }

    @Test
    void aTokenOfALaterEntryIsWaitedForAndGarbageIsNot() {
        assertThat(identities.isAhead(Credentials.of("abc.9", ""), 8)).isTrue();
        assertThat(identities.isAhead(Credentials.of("abc.9", ""), 9)).isFalse();
        for (String garbage : List.of("", "abc", "abc.", "abc.x", ".", "abc.99999999999999999999", "abc.1.2")) {
            assertThat(identities.isAhead(Credentials.of(garbage, ""), 0))
                    .as(garbage)
                    .isFalse();
        }
        assertThat(identities.isAhead(Credentials.NOBODY, 0)).isFalse();
    }

    @Test
    void theTextOfCredentialsContainsNoToken() {
        assertThat(Credentials.of("secretletters.5", "")).asString().doesNotContain("secret");
    }
}
