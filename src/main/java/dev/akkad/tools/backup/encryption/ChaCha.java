package dev.akkad.tools.backup.encryption;

import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import javax.crypto.Cipher;
import org.conscrypt.Conscrypt;

/** Chooses the implementation of age's cipher: Conscrypt's where its native library loads, and otherwise the JDK's. */
final class ChaCha {
    private static final String NAME = "ChaCha20-Poly1305";

    static final Provider PROVIDER = choose();

    private ChaCha() {}

    private static Provider choose() {
        try {
            return Conscrypt.isAvailable()
                    ? Cipher.getInstance(NAME, Conscrypt.newProvider()).getProvider()
                    : Security.getProvider("SunJCE");
        } catch (GeneralSecurityException | SecurityException e) {
            return Security.getProvider("SunJCE");
        }
    }

    static Cipher create() throws GeneralSecurityException {
        return Cipher.getInstance(NAME, PROVIDER);
    }
}
