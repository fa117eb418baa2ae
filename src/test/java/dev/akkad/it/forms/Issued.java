package dev.akkad.it.forms;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v1CertificateBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** A certificate and its keys. They are made in this JVM, because openssl is slow and refuses to write odd ones. */
record Issued(X509CertificateHolder certificate, KeyPair keys) {
    private static final BouncyCastleProvider PROVIDER = new BouncyCastleProvider();
    private static final SecureRandom RANDOM = new SecureRandom();

    static Draft named(String commonName) {
        return new Draft(new X500Name(commonName.isEmpty() ? "" : "CN=" + commonName));
    }

    static Draft authority(String commonName) throws IOException {
        return named(commonName).critical(Extension.basicConstraints, new BasicConstraints(true));
    }

    /** @param kind such as {@code P-256}, {@code RSA-2048} or {@code Ed25519} */
    static KeyPair keys(String kind) throws GeneralSecurityException {
        String algorithm = kind.startsWith("P-") ? "EC" : kind.split("-", -1)[0];
        KeyPairGenerator generator = kind.equals("P-224")
                ? KeyPairGenerator.getInstance(algorithm, PROVIDER)
                : KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("EC")) {
            generator.initialize(new ECGenParameterSpec("secp" + kind.substring(2) + "r1"));
        } else if (algorithm.equals("RSA")) {
            generator.initialize(Integer.parseInt(kind.substring(4)));
        }
        return generator.generateKeyPair();
    }

    static String pem(String label, byte[] content) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    String pem() throws IOException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    static String pem(List<Issued> chain) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Issued each : chain) {
            text.append(each.pem());
        }
        return text.toString();
    }

    String keyPem() {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    /** By default of version 3, for a key on P-256, valid now, and without extensions. */
    static final class Draft {
        private final X500Name subject;
        private final List<Extension> extensions = new ArrayList<>();
        private @Nullable KeyPair keys;
        private @Nullable String signature;
        private BigInteger serial = new BigInteger(100, RANDOM);
        private Instant end = Instant.now().plus(Duration.ofDays(300));
        private boolean isVersion1;

        private Draft(X500Name subject) {
            this.subject = subject;
        }

        Draft keys(KeyPair given) {
            keys = given;
            return this;
        }

        Draft key(String kind) throws GeneralSecurityException {
            return keys(Issued.keys(kind));
        }

        Draft signature(String algorithm) {
            signature = algorithm;
            return this;
        }

        Draft serial(BigInteger number) {
            serial = number;
            return this;
        }

        Draft expired() {
            end = Instant.now().minus(Duration.ofDays(1));
            return this;
        }

        Draft version1() {
            isVersion1 = true;
            return this;
        }

        Draft with(ASN1ObjectIdentifier type, ASN1Encodable value) throws IOException {
            extensions.add(Extension.create(type, false, value));
            return this;
        }

        Draft critical(ASN1ObjectIdentifier type, ASN1Encodable value) throws IOException {
            extensions.add(Extension.create(type, true, value));
            return this;
        }

        Draft name(int kind, String name) throws IOException {
            return with(Extension.subjectAlternativeName, new GeneralNames(new GeneralName(kind, name)));
        }

        /** Host names that take about so much of the certificate. */
        Draft names(int kibibytes) throws IOException {
            return with(
                    Extension.subjectAlternativeName,
                    new GeneralNames(IntStream.range(0, 32 * kibibytes)
                            .mapToObj("member-%05d.cluster.akkad.test"::formatted)
                            .map(name -> new GeneralName(GeneralName.dNSName, name))
                            .toArray(GeneralName[]::new)));
        }

        Issued bySelf() throws IOException, GeneralSecurityException {
            KeyPair own = keys == null ? Issued.keys("P-256") : keys;
            return signed(own, subject, own);
        }

        Issued by(Issued issuer) throws IOException, GeneralSecurityException {
            return signed(
                    keys == null ? Issued.keys("P-256") : keys,
                    issuer.certificate().getSubject(),
                    issuer.keys());
        }

        private Issued signed(KeyPair own, X500Name issuer, KeyPair issuers)
                throws IOException, GeneralSecurityException {
            var key = SubjectPublicKeyInfo.getInstance(own.getPublic().getEncoded());
            Date from = Date.from(Instant.now().minus(Duration.ofDays(2)));
            if (isVersion1) {
                var draft = new X509v1CertificateBuilder(issuer, serial, from, Date.from(end), subject, key);
                return new Issued(draft.build(signer(issuers)), own);
            }
            var draft = new X509v3CertificateBuilder(issuer, serial, from, Date.from(end), subject, key);
            for (Extension extension : extensions) {
                draft.addExtension(extension);
            }
            return new Issued(draft.build(signer(issuers)), own);
        }

        private ContentSigner signer(KeyPair issuers) throws GeneralSecurityException {
            String usual = switch (issuers.getPrivate().getAlgorithm()) {
                case "RSA" -> "SHA256withRSA";
                case "EC" -> "SHA256withECDSA";
                default -> "Ed25519";
            };
            try {
                return new JcaContentSignerBuilder(signature == null ? usual : signature)
                        .setProvider(PROVIDER)
                        .build(issuers.getPrivate());
            } catch (OperatorCreationException e) {
                throw new GeneralSecurityException(e);
            }
        }
    }
}
