package dev.akkad.member.runtime.settings;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** What {@code --autopilot-secret-file} holds. It never leaves the process, and has no text that a log could show. */
public final class JoinSecret {
    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] key;

    public JoinSecret(String text) {
        this.key = text.getBytes(StandardCharsets.UTF_8);
    }

    /** Shows that whoever makes this claim has the secret. */
    public String sign(String claim) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(claim.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has " + ALGORITHM, e);
        }
    }

    public boolean hasSigned(String claim, String signature) {
        return MessageDigest.isEqual(
                sign(claim).getBytes(StandardCharsets.UTF_8), signature.getBytes(StandardCharsets.UTF_8));
    }
}
