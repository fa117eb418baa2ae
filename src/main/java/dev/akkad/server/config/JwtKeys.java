package dev.akkad.server.config;

import static dev.akkad.base.Checks.require;

import dev.akkad.base.tls.KeyFiles;
import dev.akkad.member.client.auth.JwtSigner;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECKey;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Keys for signing tokens, from the files that {@code --auth-token} names: PEM, or the bytes of a shared secret. */
final class JwtKeys {
    /** The curve size that each method requires. */
    private static final Map<String, Integer> CURVE_BITS = Map.of("ES256", 256, "ES384", 384, "ES512", 521);

    private static final String NO_SECRET = "sign-method %s needs a secret: priv-key=FILE";

    private JwtKeys() {}

    /** Refuses an unknown method, or one without the options that it needs, before any file is read. */
    static void requireOptions(String method, boolean hasPrivate, boolean hasPublic) {
        if (JwtSigner.secretMethods().contains(method)) {
            require(hasPrivate, NO_SECRET, method);
        } else {
            require(JwtSigner.keyMethods().contains(method), "sign-method %s is not known", method);
            require(hasPrivate || hasPublic, "sign-method %s needs priv-key=FILE, pub-key=FILE, or both", method);
        }
    }

    /**
     * @param method one that {@link #requireOptions} has accepted
     * @param privateFile contents, null = none
     * @param publicFile contents, null = none
     * @throws IllegalArgumentException saying what is missing, or wrong
     */
    static JwtSigner signer(String method, byte @Nullable [] privateFile, byte @Nullable [] publicFile) {
        if (JwtSigner.secretMethods().contains(method)) {
            require(privateFile != null && privateFile.length > 0, NO_SECRET, method);
            return JwtSigner.ofSecret(method, new SecretKeySpec(privateFile, method));
        }
        try {
            return pair(method, privateFile, publicFile);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException("sign-method " + method + ": " + e.getMessage(), e);
        }
    }

    private static JwtSigner pair(String method, byte @Nullable [] privateFile, byte @Nullable [] publicFile)
            throws GeneralSecurityException {

        String algorithm = JwtSigner.keyAlgorithm(method);
        PrivateKey privateKey;
        PublicKey publicKey;
        String option = "priv-key";
        try {
            privateKey = privateFile == null ? null : KeyFiles.privateKey(privateFile, algorithm);
            option = publicFile == null ? option : "pub-key";
            publicKey = KeyFiles.publicKey(
                    publicFile == null ? Objects.requireNonNull(privateFile) : publicFile, algorithm);
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException(option + " " + e.getMessage(), e);
        }
        Integer bits = CURVE_BITS.get(method);
        if (bits != null
                && (!(publicKey instanceof ECKey curve)
                        || curve.getParams().getCurve().getField().getFieldSize() != bits)) {
            throw new GeneralSecurityException("the key is not on a curve of " + bits + " bits");
        }
        return JwtSigner.ofKeys(method, Optional.ofNullable(privateKey), publicKey);
    }
}
