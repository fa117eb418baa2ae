package dev.akkad.member.client.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import org.junit.jupiter.api.Test;

final class VerifiedPasswordsTest {
    private long millis;
    private int bcrypts;
    private final VerifiedPasswords passwords = new VerifiedPasswords(this::bcrypt, () -> millis);

    private boolean bcrypt(String password, Bytes hash) {
        bcrypts++;
        return hash.equals(hashOf(password));
    }

    private static Bytes hashOf(String password) {
        return Bytes.utf8("hash of " + password);
    }

    private void logIn(String password) {
        assertThat(passwords.match(password, hashOf(password))).isTrue();
    }

    @Test
    void aPasswordIsVerifiedOnceAMinuteHoweverOftenItIsUsed() {
        logIn("secret");
        millis += VerifiedPasswords.KEPT_MILLIS - 1;
        logIn("secret");
        assertThat(bcrypts).isOne();

        millis++;
        logIn("secret");

        assertThat(bcrypts).isEqualTo(2);
    }

    @Test
    void everyWrongGuessCostsBcryptAndFails() {
        logIn("secret");

        assertThat(passwords.match("guess", hashOf("secret"))).isFalse();
        assertThat(passwords.match("guess", hashOf("secret"))).isFalse();
        logIn("secret");

        assertThat(bcrypts).isEqualTo(3);
    }

    @Test
    void anOldPasswordFailsOnceTheHashHasChanged() {
        logIn("secret");

        assertThat(passwords.match("secret", hashOf("new secret"))).isFalse();
    }

    @Test
    void beyondTheLimitTheOldestIsForgotten() {
        for (int user = 0; user <= VerifiedPasswords.KEPT_MAX; user++) {
            logIn("secret " + user);
        }
        bcrypts = 0;

        logIn("secret 1");
        assertThat(bcrypts).isZero();
        logIn("secret 0");
        assertThat(bcrypts).isOne();
    }

    @Test
    void aDigestIsForgottenWithoutAFurtherLogin() {
        logIn("secret");
        millis = VerifiedPasswords.KEPT_MILLIS;

        passwords.forgetExpired();

        millis = 0; // when a digest that was kept would still count
        logIn("secret");
        assertThat(bcrypts).isEqualTo(2);
    }
}
