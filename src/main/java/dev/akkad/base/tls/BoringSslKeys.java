package dev.akkad.base.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.netty.internal.tcnative.Buffer;
import io.netty.internal.tcnative.SSL;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;

/** Which keys BoringSSL can use on both ends of a connection, and our own in its form. */
final class BoringSslKeys {
    private static final int RSA_PSS_SHA256 = 0x0804;
    private static final int P256_SHA256 = 0x0403;
    private static final int P384_SHA384 = 0x0503;
    private static final int DIGITAL_SIGNATURE = 0;

    private BoringSslKeys() {}

    /** The TLS 1.3 code of the signatures that this certificate's key makes. */
    static int signatureScheme(X509Certificate certificate) throws SSLException {
        if (certificate.getPublicKey() instanceof RSAPublicKey rsa
                && rsa.getAlgorithm().equals("RSA")
                && rsa.getModulus().bitLength() >= 2048) {
            return RSA_PSS_SHA256;
        }
        int bits = certificate.getPublicKey() instanceof ECPublicKey curve
                ? curve.getParams().getOrder().bitLength()
                : 0;
        return switch (bits) {
            case 256 -> P256_SHA256;
            case 384 -> P384_SHA384;
            default ->
                throw new SSLException("the key of " + certificate.getSubjectX500Principal()
                        + " is not P-256, P-384 or RSA of at least 2048 bits");
        };
    }

    /** Converts the key once; Netty's default does so in every handshake. */
    static KeyManagerFactory factory(OwnKey own) throws SSLException {
        X509Certificate leaf = own.chain().get(0);
        var unused = signatureScheme(leaf);
        boolean[] uses = leaf.getKeyUsage();
        if (uses != null && !uses[DIGITAL_SIGNATURE]) {
            throw new SSLException("the key usage of " + leaf.getSubjectX500Principal() + " lacks digitalSignature");
        }
        requireReadable(own);
        return new OpenSslCachingX509KeyManagerFactory(new KeyManagerFactoryWrapper(own));
    }

    /** BoringSSL's parsers are stricter than the JDK's, and Netty would find that out within a handshake. */
    private static void requireReadable(OwnKey own) throws SSLException {
        long pipe = 0;
        try {
            pipe = SSL.newMemBIO();
            write(pipe, Pem.text("PRIVATE KEY", own.key().getEncoded()));
            SSL.freePrivateKey(SSL.parsePrivateKey(pipe, null));
            for (X509Certificate certificate : own.chain()) {
                write(pipe, Pem.text("CERTIFICATE", certificate.getEncoded()));
            }
            SSL.freeX509Chain(SSL.parseX509Chain(pipe));
        } catch (Exception e) { // the library throws this very class
            throw new SSLException(e);
        } finally {
            SSL.freeBIO(pipe);
        }
    }

    private static void write(long pipe, String text) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(text.length()).put(text.getBytes(US_ASCII));
        SSL.bioWrite(pipe, Buffer.address(bytes), text.length());
        bytes.put(0, new byte[text.length()]); // wipes the key, and keeps the buffer alive until here
    }
}
