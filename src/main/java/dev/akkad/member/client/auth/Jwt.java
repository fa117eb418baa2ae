package dev.akkad.member.client.auth;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.User;
import dev.akkad.store.level.Checksums;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.text.ParseException;
import java.util.Base64;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * JSON web tokens in etcd's form: the claims {@code username}, {@code revision} and {@code exp}, signed with the one
 * configured algorithm. One more claim, which etcd ignores, ties a token to its user's password.
 * A token whose header names any other algorithm is invalid. Thread-safe.
 */
public final class Jwt {
    /**
     * @param revision the auth revision when the token was issued
     * @param passwordId stands for the user's password at that time; empty if the issuer, such as etcd, gave none
     */
    public record Claims(String user, long revision, String passwordId) {
        public static Claims of(User user, long revision) {
            return new Claims(user.name(), revision, passwordIdOf(user));
        }

        /** Without an id of the password, any later change may have been to it. */
        boolean hasCurrentPassword(Accounts accounts) {
            if (passwordId.isEmpty()) {
                return revision >= accounts.revision();
            }
            User now = accounts.user(user);
            return now != null && passwordId.equals(passwordIdOf(now));
        }

        /** Needs no key, so every member can check it. It helps no guessing, because the salt stays unknown. */
        private static String passwordIdOf(User user) {
            byte[] digest = Checksums.sha256().digest(user.hash().unsafeArray());
            return HexFormat.of().formatHex(digest, 0, PASSWORD_ID_BYTES);
        }
    }

    private record Verified(Claims claims, long notBeforeSeconds, long expiresAtSeconds) {}

    private static final String PASSWORD_ID = "akkad_password_id";
    private static final int PASSWORD_ID_BYTES = 16;
    private static final int VERIFIED_MAX = 1000;
    static final int TOKEN_CHARS_MAX = 16 * 1024;

    private final JwtSigner signer;
    private final long ttlSeconds;
    /**
     * An LRU cache: verifying a signature takes up to a millisecond, and clients send the same token with every call.
     */
    private final Map<String, Verified> verified = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Verified> eldest) {
            return size() > VERIFIED_MAX;
        }
    });

    public Jwt(JwtSigner signer, long ttlSeconds) {
        this.signer = signer;
        this.ttlSeconds = ttlSeconds;
    }

    /** Whether there is a private key. */
    public boolean canSign() {
        return signer.canSign();
    }

    public String sign(Claims claims, long nowSeconds) {
        JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.parse(signer.algorithm()))
                .type(JOSEObjectType.JWT)
                .build();
        Map<String, Object> body = new TreeMap<>(
                Map.of("exp", nowSeconds + ttlSeconds, "revision", claims.revision(), "username", claims.user()));
        body.put(PASSWORD_ID, claims.passwordId());
        byte[] signed = new JWSObject(header, new Payload(JSONObjectUtils.toJSONString(body))).getSigningInput();
        return new String(signed, StandardCharsets.US_ASCII) + "." + Base64URL.encode(signer.sign(signed));
    }

    /** The claims of a token that is correctly signed and within {@code nbf} and {@code exp}; otherwise null. */
    public @Nullable Claims verify(String token, long nowSeconds) {
        Verified known = verified.get(token);
        if (known == null && token.length() <= TOKEN_CHARS_MAX) {
            known = check(token);
            if (known != null) {
                verified.put(token, known);
            }
        }
        return known != null && known.notBeforeSeconds() <= nowSeconds && nowSeconds < known.expiresAtSeconds()
                ? known.claims()
                : null;
    }

    private @Nullable Verified check(String token) {
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            // Decode strictly: the library skips characters that are not base64.
            byte[] signature = Base64.getUrlDecoder().decode(jwt.getSignature().toString());
            if (!signer.algorithm().equals(jwt.getHeader().getAlgorithm().getName())
                    || !signer.verify(jwt.getSigningInput(), signature)) {
                return null;
            }
            JWTClaimsSet body = jwt.getJWTClaimsSet();
            String user = body.getStringClaim("username");
            Long revision = body.getLongClaim("revision");
            // As in etcd, a token without exp never expires; only a holder of the key can make one.
            return user == null || revision == null
                    ? null
                    : new Verified(
                            new Claims(
                                    user, revision, Objects.requireNonNullElse(body.getStringClaim(PASSWORD_ID), "")),
                            seconds(body.getNotBeforeTime(), Long.MIN_VALUE),
                            seconds(body.getExpirationTime(), Long.MAX_VALUE));
        } catch (ParseException | RuntimeException | GeneralSecurityException garbage) {
            return null;
        }
    }

    private static long seconds(@Nullable Date time, long otherwise) {
        return time == null ? otherwise : time.toInstant().getEpochSecond();
    }
}
