package dev.akkad.tools.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.interfaces.RSAKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A certificate authority whose certificates have the same kind of key as itself: P-256, or RSA. */
public record Authority(KeyedCertificate own) {
    public static final Duration LIFETIME = Duration.ofDays(3_650);

    /** For hosts whose clock is behind. */
    private static final Duration BACKDATING = Duration.ofHours(1);

    /** A short-lived certificate is backdated by a tenth at most, or it would be due at once. */
    private static final int BACKDATED_SHARE = 10;

    private static final int SERIAL_BITS = 127;
    private static final int RSA_BITS = 2048;
    private static final SecureRandom RANDOM = new SecureRandom();

    public enum Use {
        SERVER,
        CLIENT,
        BOTH
    }

    public static Authority create(String name) throws IOException {
        return create(name, "EC", LIFETIME);
    }

    /** @param algorithm EC or RSA */
    public static Authority create(String name, String algorithm, Duration lifetime) throws IOException {
        KeyPair keys = newKeys(algorithm);
        X509v3CertificateBuilder draft = draft(subject(name), subject(name), publicPart(keys), lifetime)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new BcX509ExtensionUtils().createSubjectKeyIdentifier(publicPart(keys)));
        return new Authority(new KeyedCertificate(signed(draft, keys.getPrivate()), keys.getPrivate()));
    }

    /** @param source names where the two PEM texts are from */
    public static Authority parse(String certificate, String key, String source) throws IOException {
        return new Authority(KeyedCertificate.parse(certificate, key, source));
    }

    public Instant expiry() {
        return own.certificate().getNotAfter().toInstant();
    }

    /** @param hosts names and addresses; a client needs none */
    public KeyedCertificate issue(String name, Use use, List<String> hosts, Duration lifetime) throws IOException {
        KeyPair keys = newKeys(own.key().getAlgorithm());
        KeyPurposeId[] purposes = switch (use) {
            case SERVER -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth};
            case CLIENT -> new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
            case BOTH -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        };
        X509v3CertificateBuilder draft = draft(subject(name), publicPart(keys), lifetime)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(
                        Extension.keyUsage,
                        true,
                        new KeyUsage(KeyUsage.digitalSignature
                                | (own.key() instanceof RSAKey ? KeyUsage.keyEncipherment : 0)))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        if (!hosts.isEmpty()) {
            draft.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(hosts.stream()
                            .distinct()
                            .map(host -> new GeneralName(
                                    IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                            .toArray(GeneralName[]::new)));
        }
        return new KeyedCertificate(signed(draft, own.key()), keys.getPrivate());
    }

    /** The same certificate with new dates. It keeps its key, so that replacing one file is enough. */
    public X509CertificateHolder renew(X509CertificateHolder old, Duration lifetime) throws IOException {
        return copy(old, old.getSubjectPublicKeyInfo(), lifetime);
    }

    /** The same names and uses with a new key. Another authority may have signed the old certificate. */
    public KeyedCertificate rekey(X509CertificateHolder old, Duration lifetime) throws IOException {
        KeyPair keys = newKeys(own.key().getAlgorithm());
        return new KeyedCertificate(copy(old, publicPart(keys), lifetime), keys.getPrivate());
    }

    private X509CertificateHolder copy(X509CertificateHolder old, SubjectPublicKeyInfo key, Duration lifetime)
            throws IOException {
        X509v3CertificateBuilder draft = draft(old.getSubject(), key, lifetime);
        for (ASN1ObjectIdentifier extension : old.getExtensions().getExtensionOIDs()) {
            if (!extension.equals(Extension.authorityKeyIdentifier)) {
                draft.addExtension(old.getExtension(extension));
            }
        }
        return signed(draft, own.key());
    }

    /** What was asked for when the certificate was issued, without the backdating. */
    public static Duration lifetimeOf(X509CertificateHolder certificate) {
        Duration span = Duration.between(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
        return span.minus(Collections.min(List.of(BACKDATING, span.dividedBy(BACKDATED_SHARE + 1))));
    }

    /**
     * In DER, the only form that etcd reads, and with the extensions that RFC 5280 requires. Its time is its number.
     *
     * @param revoked when each serial number was revoked
     */
    public byte[] revocationList(Map<BigInteger, Instant> revoked) throws IOException {
        Instant now = Instant.now();
        SubjectKeyIdentifier identifier = Objects.requireNonNullElseGet(
                SubjectKeyIdentifier.fromExtensions(own.certificate().getExtensions()),
                () -> new BcX509ExtensionUtils()
                        .createSubjectKeyIdentifier(own.certificate().getSubjectPublicKeyInfo()));
        X509v2CRLBuilder list = new X509v2CRLBuilder(own.certificate().getSubject(), Date.from(now))
                .setNextUpdate(own.certificate().getNotAfter())
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new AuthorityKeyIdentifier(identifier.getKeyIdentifier()))
                .addExtension(Extension.cRLNumber, false, new CRLNumber(BigInteger.valueOf(now.toEpochMilli())));
        revoked.forEach((serial, at) -> list.addCRLEntry(serial, Date.from(at), CRLReason.unspecified));
        return list.build(signer(own.key())).getEncoded();
    }

    public boolean hasSigned(X509CertificateHolder certificate) {
        try {
            JcaX509CertificateConverter converter = new JcaX509CertificateConverter();
            converter
                    .getCertificate(certificate)
                    .verify(converter.getCertificate(own.certificate()).getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private X509v3CertificateBuilder draft(X500Name subject, SubjectPublicKeyInfo key, Duration lifetime)
            throws IOException {
        Instant end = expiry();
        if (Instant.now().plus(lifetime).isAfter(end)) {
            throw new IOException("the authority expires at " + end + ", before the certificate would");
        }
        X509v3CertificateBuilder draft = draft(own.certificate().getSubject(), subject, key, lifetime);
        SubjectKeyIdentifier identifier =
                SubjectKeyIdentifier.fromExtensions(own.certificate().getExtensions());
        if (identifier != null) {
            draft.addExtension(
                    Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(identifier.getKeyIdentifier()));
        }
        return draft;
    }

    private static X509v3CertificateBuilder draft(
            X500Name issuer, X500Name subject, SubjectPublicKeyInfo key, Duration lifetime) {
        Instant now = Instant.now();
        Duration early = Collections.min(List.of(BACKDATING, lifetime.dividedBy(BACKDATED_SHARE)));
        return new X509v3CertificateBuilder(
                issuer,
                new BigInteger(SERIAL_BITS, RANDOM),
                Date.from(now.minus(early)),
                Date.from(now.plus(lifetime)),
                subject,
                key);
    }

    private static X509CertificateHolder signed(X509v3CertificateBuilder draft, PrivateKey key) throws IOException {
        return draft.build(signer(key));
    }

    private static ContentSigner signer(PrivateKey key) throws IOException {
        try {
            return new JcaContentSignerBuilder(key instanceof RSAKey ? "SHA256withRSA" : "SHA256withECDSA").build(key);
        } catch (OperatorCreationException e) {
            throw new IOException("cannot sign a certificate: " + e.getMessage(), e);
        }
    }

    private static X500Name subject(String name) {
        return new X500NameBuilder().addRDN(BCStyle.CN, name).build();
    }

    private static SubjectPublicKeyInfo publicPart(KeyPair keys) {
        return SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
    }

    private static KeyPair newKeys(String algorithm) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(
                    algorithm.equals("RSA")
                            ? new RSAKeyGenParameterSpec(RSA_BITS, RSAKeyGenParameterSpec.F4)
                            : new ECGenParameterSpec("secp256r1"),
                    RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot make a key: " + e.getMessage(), e);
        }
    }
}
