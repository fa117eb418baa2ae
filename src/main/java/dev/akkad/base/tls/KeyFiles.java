package dev.akkad.base.tls;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAKey;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPrivateKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Keys in PEM, for TLS and for tokens, as openssl, cfssl and keytool write them: PKCS #8, PKCS #1 and SEC 1. */
public final class KeyFiles {
    private static final byte[] PROBE = "whose key is it".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] RSA = Der.sequence(Der.oid("1.2.840.113549.1.1.1"), new byte[] {5, 0});
    private static final byte[] EC = Der.oid("1.2.840.10045.2.1");

    // The places of a key's numbers in PKCS #1, and how many there usually are.
    private static final int MODULUS = 1;
    private static final int PUBLIC_EXPONENT = 2;
    private static final int PRIVATE_EXPONENT = 3;
    private static final int RSA_FIELDS = 9;

    private KeyFiles() {}

    /** Reads the private key in {@code file} and checks that it matches a certificate's public key. */
    static PrivateKey certified(Path path, byte[] file, PublicKey certified) throws TlsException {
        if (block(file, "PRIVATE KEY").isEmpty()) {
            throw new TlsException(
                    block(file, "CERTIFICATE").isPresent()
                            ? "tls: found a certificate rather than a key in the PEM for the private key (" + path + ")"
                            : "tls: failed to find any PEM data in key input (" + path + ")");
        }
        try {
            PrivateKey key = privateKey(file, certified.getAlgorithm());
            if (!matches(key, certified)) {
                throw new TlsException("tls: private key does not match public key (" + path + ")");
            }
            return key;
        } catch (GeneralSecurityException e) {
            throw new TlsException("tls: failed to parse private key: " + path + " " + e.getMessage(), e);
        }
    }

    /** @param algorithm the JDK's name for it */
    public static PrivateKey privateKey(byte[] file, String algorithm) throws GeneralSecurityException {
        Pem.Block block = block(file, "PRIVATE KEY").orElseThrow(() -> new KeyException("holds no private key in PEM"));
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(privatePart(pkcs8(block)));
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new KeyException(block.encrypted() ? "needs a password" : "holds no " + algorithm + " key", e);
        }
    }

    /**
     * PKCS #8 is the PKCS #1 or SEC 1 key wrapped with its algorithm identifier. As in Go, the label does not tell them
     * apart, because many tools write the wrong one. Their second field does.
     */
    private static byte[] pkcs8(Pem.Block block) {
        byte[] key = block.content();
        return switch (Der.inside(key).get(1)[0]) {
            case Der.INTEGER -> wrapped(RSA, key);
            case Der.OCTET_STRING ->
                wrapped(Der.sequence(EC, Der.content(Der.find(key, Der.FIELD).orElseThrow())), key);
            default -> key;
        };
    }

    private static byte[] wrapped(byte[] algorithm, byte[] key) {
        return Der.sequence(Der.integer(BigInteger.ZERO), algorithm, Der.octets(key));
    }

    /** The JDK parses no RSA key with more than two primes, or without CRT values, but it signs without either. */
    private static KeySpec privatePart(byte[] pkcs8) {
        List<byte[]> rsa = rsaFields(pkcs8);
        return rsa.isEmpty() || rsa.size() == RSA_FIELDS
                ? new PKCS8EncodedKeySpec(pkcs8)
                : new RSAPrivateKeySpec(number(rsa.get(MODULUS)), number(rsa.get(PRIVATE_EXPONENT)));
    }

    /** Those of PKCS #1; empty for a key of another algorithm. */
    private static List<byte[]> rsaFields(byte[] pkcs8) {
        List<byte[]> parts = Der.inside(pkcs8);
        boolean isRsa =
                Arrays.equals(Der.inside(parts.get(1)).get(0), Der.inside(RSA).get(0));
        return isRsa ? Der.inside(Der.content(parts.get(2))) : List.of();
    }

    private static BigInteger number(byte[] integer) {
        return new BigInteger(1, Der.content(integer));
    }

    /** The public key from a file that holds a public key, a certificate, or a private key. */
    public static PublicKey publicKey(byte[] file, String algorithm) throws GeneralSecurityException {
        Optional<Pem.Block> certificate = block(file, "CERTIFICATE");
        if (certificate.isPresent()) {
            return CertificateReader.read(certificate.get().content()).getPublicKey();
        }
        Pem.Block block = block(file, " KEY").orElseThrow(() -> new KeyException("holds no key in PEM"));
        try {
            return KeyFactory.getInstance(algorithm)
                    .generatePublic(
                            switch (block.label()) {
                                case "PUBLIC KEY" -> new X509EncodedKeySpec(block.content());
                                case "RSA PUBLIC KEY" ->
                                    new X509EncodedKeySpec(Der.sequence(RSA, Der.bits(0, block.content())));
                                default -> publicPart(privateKey(file, algorithm), pkcs8(block));
                            });
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new KeyException("holds no public " + algorithm + " key", e);
        }
    }

    private static KeySpec publicPart(PrivateKey key, byte[] pkcs8) throws GeneralSecurityException {
        if (key instanceof RSAKey rsa) {
            List<byte[]> fields = Der.inside(Der.content(Der.inside(pkcs8).get(2)));
            return new RSAPublicKeySpec(rsa.getModulus(), number(fields.get(PUBLIC_EXPONENT)));
        }
        if (key instanceof EdECPrivateKey edwards) {
            // The JDK derives a public key only when it generates a pair, so feed it the private key as randomness.
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EdDSA");
            generator.initialize(
                    edwards.getParams(), new GivenBytes(edwards.getBytes().orElseThrow()));
            return new X509EncodedKeySpec(
                    generator.generateKeyPair().getPublic().getEncoded());
        }
        List<byte[]> parts = Der.inside(pkcs8);
        byte[] point = Der.find(Der.content(parts.get(2)), Der.FIELD + 1).orElseThrow();
        return new X509EncodedKeySpec(Der.sequence(parts.get(1), Der.content(point)));
    }

    static Optional<Pem.Block> block(byte[] file, String labelEnd) {
        return Pem.blocks(file).stream()
                .filter(block -> block.label().endsWith(labelEnd))
                .findFirst();
    }

    private static boolean matches(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        if (key instanceof RSAKey one && certified instanceof RSAKey other) {
            return one.getModulus().equals(other.getModulus());
        }
        Signature signature = Signature.getInstance(
                certified.getAlgorithm().equals("EC") ? "SHA256withECDSA" : certified.getAlgorithm());
        try {
            signature.initSign(key);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(certified);
            signature.update(PROBE);
            return signature.verify(signed);
        } catch (RuntimeException e) {
            return false; // not a valid key
        }
    }

    private static final class GivenBytes extends SecureRandom {
        private final byte[] given;

        GivenBytes(byte[] given) {
            super(given);
            this.given = given;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            System.arraycopy(given, 0, bytes, 0, bytes.length);
        }
    }
}
