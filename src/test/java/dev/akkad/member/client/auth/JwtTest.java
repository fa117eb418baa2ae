package dev.akkad.member.client.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Damage;
import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.Role;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
final class JwtTest {
    private static final long NOW = 1_700_000_000;
    private static final long TTL = 300;
    private static final Jwt.Claims ALICE = new Jwt.Claims("alice", 7, "");
    private static final Map<String, KeyPair> KEYS = new ConcurrentHashMap<>();

    private static KeyPair keys(String method) {
        return KEYS.computeIfAbsent(
                method.startsWith("ES") ? method : method.equals("EdDSA") ? method : "RSA", JwtTest::newKeys);
    }

    private static KeyPair newKeys(String method) {
        try {
            if (method.startsWith("ES")) {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(new ECGenParameterSpec(
                        method.equals("ES512") ? "secp521r1" : "secp" + method.substring(2) + "r1"));
                return generator.generateKeyPair();
            }
            if (method.equals("EdDSA")) {
                return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            }
            return KeyPairGenerator.getInstance("RSA").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static Jwt signing(String method) {
        try {
            if (method.startsWith("HS")) {
                return new Jwt(JwtSigner.ofSecret(method, secret("a secret")), TTL);
            }
            KeyPair keys = keys(method);
            return new Jwt(JwtSigner.ofKeys(method, Optional.of(keys.getPrivate()), keys.getPublic()), TTL);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static SecretKeySpec secret(String text) {
        return new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), "HmacSHA256");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA", "HS256",
                "HS384", "HS512"
            })
    void eachMethodVerifiesItsTokensUntilTheyExpire(String method) {
        Jwt jwt = signing(method);
        String token = jwt.sign(ALICE, NOW);

        assertThat(jwt.verify(token, NOW)).isEqualTo(ALICE);
        assertThat(jwt.verify(token, NOW + TTL - 1)).isEqualTo(ALICE);
        assertThat(jwt.verify(token, NOW + TTL)).isNull();
        assertThat(jwt.verify(token.substring(0, token.length() - 2), NOW)).isNull();
        assertThat(jwt.verify(token + "AA", NOW)).isNull();
    }

    @Test
    void aPublicKeyVerifiesButCannotSign() throws GeneralSecurityException {
        String token = signing("RS256").sign(ALICE, NOW);
        Jwt verifier = new Jwt(
                JwtSigner.ofKeys("RS256", Optional.empty(), keys("RS256").getPublic()), TTL);

        assertThat(verifier.canSign()).isFalse();
        assertThat(verifier.verify(token, NOW)).isEqualTo(ALICE);
    }

    @Test
    @Group.Units
    void mismatchedKeysAreRefused() throws GeneralSecurityException {
        KeyPair other = KeyPairGenerator.getInstance("RSA").generateKeyPair();

        assertThatThrownBy(() -> JwtSigner.ofKeys(
                        "RS256", Optional.of(other.getPrivate()), keys("RS256").getPublic()))
                .isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void aTokenWithAnotherSignatureIsInvalid() {
        Jwt jwt = signing("HS256");
        Jwt other = new Jwt(JwtSigner.ofSecret("HS256", secret("another secret")), TTL);

        assertThat(jwt.verify(other.sign(ALICE, NOW), NOW)).isNull();
        assertThat(jwt.verify(signing("HS512").sign(ALICE, NOW), NOW)).isNull();
    }

    /** The classic attacks: a token that claims to need no signature, or uses the public key as a shared secret. */
    @Test
    void aTokenDoesNotChooseItsMethod() {
        Jwt jwt = signing("RS256");
        String body = base64("{\"username\":\"root\",\"revision\":7,\"exp\":" + (NOW + 9) + "}");
        Jwt confused = new Jwt(
                JwtSigner.ofSecret(
                        "HS256", new SecretKeySpec(keys("RS256").getPublic().getEncoded(), "HmacSHA256")),
                TTL);

        assertThat(jwt.verify(base64("{\"alg\":\"none\"}") + "." + body + ".", NOW))
                .isNull();
        assertThat(jwt.verify(base64("{\"alg\":\"RS256\"}") + "." + body + ".", NOW))
                .isNull();
        assertThat(jwt.verify(confused.sign(ALICE, NOW), NOW)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "...", "a.b.c", "e30.e30.", "e30.e30.e30", "W10.W10.W10", "ünï.ü.ü"})
    void garbageIsNoToken(String garbage) {
        assertThat(signing("HS256").verify(garbage, NOW)).isNull();
        assertThat(signing("ES256").verify(garbage, NOW)).isNull();
    }

    private static String base64(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aTokenNamesItsUserAndTheRevisionItWasMadeAt() {
        Jwt jwt = signing("HS256");
        Identities identities = new Identities(new AuthSettings(4, 300, Optional.of(jwt)), () -> 0, () -> NOW);
        Accounts accounts = accounts();

        assertThat(identities.of(Credentials.of("Bearer " + jwt.sign(ALICE, NOW), ""), accounts))
                .isEqualTo(new Identities.Identity(new Principal("alice", 7), null));
        assertThat(identities.of(Credentials.of("garbage", ""), accounts).error())
                .isEqualTo(EtcdError.INVALID_TOKEN);
    }

    @Test
    void noClaimMakesACallerTheClusterItself() {
        Jwt jwt = signing("HS256");
        Identities identities = new Identities(new AuthSettings(4, 300, Optional.of(jwt)), () -> 0, () -> NOW);

        for (Jwt.Claims claims : List.of(
                new Jwt.Claims("", -1, ""),
                new Jwt.Claims("", 7, ""),
                new Jwt.Claims("root", -1, ""),
                new Jwt.Claims("root", 0, ""))) {
            assertThat(identities
                            .of(Credentials.of(jwt.sign(claims, NOW), ""), accounts())
                            .error())
                    .as("%s", claims)
                    .isEqualTo(EtcdError.INVALID_TOKEN);
        }
    }

    private static User alice(String hash) {
        return new User("alice", Bytes.utf8(hash), List.of(), false);
    }

    private static Identities verifying(Jwt jwt) {
        return new Identities(new AuthSettings(4, 300, Optional.of(jwt)), () -> 0, () -> NOW);
    }

    @Test
    void aTokenEndsWithItsPasswordEvenWhereOnlyThePublicKeyIs() throws GeneralSecurityException {
        Credentials caller = Credentials.of(signing("ES256").sign(Jwt.Claims.of(alice("first"), 7), NOW), "");
        Identities identities = verifying(new Jwt(
                JwtSigner.ofKeys("ES256", Optional.empty(), keys("ES256").getPublic()), TTL));
        Accounts later = accounts().at(8);

        assertThat(identities.of(caller, later.with(alice("first").granted("r"))))
                .isEqualTo(new Identities.Identity(new Principal("alice", 7), null));
        assertThat(List.of(later.with(alice("second")), later.withoutUser("alice")))
                .allSatisfy(changed -> {
                    assertThat(identities.of(caller, changed).error()).isEqualTo(EtcdError.AUTH_OLD_REVISION);
                    assertThat(identities.isAhead(caller, changed)).isFalse();
                });
    }

    /** The member either lags, which a read barrier ends, or was restored from an older snapshot. */
    @Test
    void aTokenForAPasswordThatIsUnknownHereWaitsAndIsThenJudged() {
        Jwt jwt = signing("HS256");
        Credentials caller = Credentials.of(jwt.sign(Jwt.Claims.of(alice("second"), 9), NOW), "");
        Accounts behind = accounts().with(alice("first"));

        assertThat(verifying(jwt).isAhead(caller, behind)).isTrue();
        assertThat(verifying(jwt).of(caller, behind).error()).isEqualTo(EtcdError.INVALID_TOKEN);
        assertThat(verifying(jwt).isAhead(caller, behind.with(alice("second")))).isFalse();
    }

    @Test
    void aTokenThatNamesNoPasswordEndsWithAnyChange() {
        Identities identities = verifying(signing("HS256"));
        Credentials caller = Credentials.of(withClaims("\"exp\":" + (NOW + 1)), "");

        assertThat(List.of(6, 7))
                .allMatch(revision ->
                        identities.of(caller, accounts().at(revision)).error() == null);
        assertThat(identities.of(caller, accounts().at(8)).error()).isEqualTo(EtcdError.AUTH_OLD_REVISION);
    }

    private static Accounts accounts() {
        return Accounts.of(
                true, 7, List.of(new User("alice", Bytes.EMPTY, List.of(), false)), List.of(new Role("r", List.of())));
    }

    private static String withClaims(String more) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String signed = base64.encodeToString("{\"alg\":\"HS256\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(("{\"username\":\"alice\",\"revision\":7," + more + "}").getBytes(UTF_8));
        return signed + "."
                + base64.encodeToString(
                        JwtSigner.ofSecret("HS256", secret("a secret")).sign(signed.getBytes(UTF_8)));
    }

    @Test
    void aTokenIsNotValidBeforeItsTime() {
        Jwt jwt = signing("HS256");
        String token = withClaims("\"nbf\":" + NOW);
        assertThat(jwt.verify(token, NOW - 1)).isNull();
        assertThat(jwt.verify(token, NOW)).isEqualTo(ALICE);
        assertThat(jwt.verify(token, NOW - 1)).as("once it is known").isNull();
        assertThat(jwt.verify(withClaims("\"nbf\":\"soon\""), NOW)).isNull();
    }

    @Test
    void theLongestTokenPassesAndALongerOneDoesNot() {
        IntFunction<String> padded = letters -> withClaims("\"pad\":\"" + "x".repeat(letters) + "\"");
        int most = IntStream.range(12_000, 13_000)
                .filter(letters -> padded.apply(letters).length() <= Jwt.TOKEN_CHARS_MAX)
                .max()
                .orElseThrow();
        assertThat(signing("HS256").verify(padded.apply(most), NOW)).isEqualTo(ALICE);
        assertThat(signing("HS256").verify(padded.apply(most + 1), NOW)).isNull();
    }

    @Test
    void damagedTokens() {
        Jwt jwt = signing("HS256");
        Damage.checkText(
                List.of(jwt.sign(ALICE, NOW)),
                token -> assertThat(jwt.verify(token, NOW)).isIn(null, ALICE));
        Damage.check(
                Damage.utf8(List.of("{\"alg\":\"HS256\",\"a\":[{\"b\":1}]}")),
                header -> jwt.verify(Base64.getUrlEncoder().encodeToString(header) + ".e30.AA", NOW));
    }

    @Test
    void aMemberWithoutTokensRefusesAValidOne() {
        Jwt jwt = signing("HS256");
        Identities identities =
                new Identities(new AuthSettings(4, 300, Optional.of(jwt), false, false), () -> 0, () -> NOW);
        Credentials caller = Credentials.of(jwt.sign(ALICE, NOW), "");

        assertThat(identities.of(caller, accounts()).error()).isEqualTo(EtcdError.INVALID_TOKEN);
    }
}
