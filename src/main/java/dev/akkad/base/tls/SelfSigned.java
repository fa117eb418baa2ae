package dev.akkad.base.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The self-signed certificate of {@code --auto-tls}. It protects against eavesdropping but authenticates nobody. */
public final class SelfSigned {
    private static final String CERTIFICATE = "cert.pem";
    private static final String KEY = "key.pem";
    private static final String ORGANIZATION = "2.5.4.10";

    private static final int SERIAL_BITS = 127;
    private static final int DAYS_PER_YEAR = 365;
    private static final byte[] TRUE = {0x01, 0x01, (byte) 0xff};

    private static final Scheme EC =
            new Scheme("EC", new ECGenParameterSpec("secp256r1"), "SHA256withECDSA", "1.2.840.10045.4.3.2");
    private static final Scheme RSA = new Scheme(
            "RSA",
            new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4),
            "SHA256withRSA",
            "1.2.840.113549.1.1.11");

    private record Scheme(String key, AlgorithmParameterSpec parameters, String signature, String signatureOid) {}

    private final Scheme scheme;
    private final byte[] subject;
    private final List<String> hosts;
    private final ZonedDateTime from;
    private final ZonedDateTime until;
    private final SecureRandom random;

    private SelfSigned(
            Scheme scheme, byte[] subject, List<String> hosts, Instant now, long years, SecureRandom random) {
        this.scheme = scheme;
        this.subject = subject;
        this.hosts = hosts;
        this.from = now.atZone(ZoneOffset.UTC);
        this.until = from.plusDays(Math.multiplyExact(years, DAYS_PER_YEAR));
        this.random = random;
    }

    /**
     * Returns {@code cert.pem} and {@code key.pem} in a directory, generating both if either is missing.
     *
     * @param hosts the names and addresses that the certificate is for; none = localhost
     * @param years its validity, more than 0
     */
    public static TlsFiles files(Path directory, List<String> hosts, Instant now, long years, SecureRandom random)
            throws IOException {
        Path certificate = directory.resolve(CERTIFICATE);
        Path key = directory.resolve(KEY);
        if (!Files.exists(certificate) || !Files.exists(key)) {
            new SelfSigned(EC, subject(ORGANIZATION, "akkad"), hosts, now, years, random).writeFiles(directory, null);
        }
        return new TlsFiles(certificate, key, null, null, null, null);
    }

    private static byte[] subject(String attribute, String value) {
        return Der.sequence(Der.tagged(Der.SET, Der.sequence(Der.oid(attribute), Der.text(value))));
    }

    /**
     * Generates an RSA certificate and an authority that vouches for it, valid for a year. They share one key, so they
     * suit only the training of the class-data archive.
     */
    public static TlsFiles rsaFiles(Path directory, List<String> hosts, Instant now, SecureRandom random)
            throws IOException {
        Path authority = directory.resolve("ca.pem");
        new SelfSigned(RSA, subject(ORGANIZATION, "akkad"), hosts, now, 1, random).writeFiles(directory, authority);
        return new TlsFiles(directory.resolve(CERTIFICATE), directory.resolve(KEY), null, null, authority, null);
    }

    private void writeFiles(Path directory, @Nullable Path authority) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(scheme.key());
            generator.initialize(scheme.parameters(), random);
            KeyPair pair = generator.generateKeyPair();
            Files.createDirectories(directory);
            write(
                    directory.resolve(KEY),
                    Pem.text("PRIVATE KEY", pair.getPrivate().getEncoded()));
            write(directory.resolve(CERTIFICATE), Pem.text("CERTIFICATE", certificate(pair, extensions())));
            if (authority != null) {
                write(authority, Pem.text("CERTIFICATE", certificate(pair, Der.sequence(basicConstraints(TRUE)))));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot make a certificate: " + e.getMessage(), e);
        }
    }

    private static void write(Path file, String text) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(unfinished);
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(
                    unfinished, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        Files.writeString(unfinished, text);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private byte[] certificate(KeyPair pair, byte[] extensions) throws GeneralSecurityException {
        byte[] algorithm = Der.sequence(Der.oid(scheme.signatureOid()));
        byte[] signed = Der.sequence(
                Der.tagged(Der.FIELD, Der.integer(BigInteger.TWO)),
                Der.integer(new BigInteger(SERIAL_BITS, random)),
                algorithm,
                subject,
                Der.sequence(time(from), time(until)),
                subject,
                pair.getPublic().getEncoded(),
                Der.tagged(Der.FIELD + 3, extensions));
        Signature signature = Signature.getInstance(scheme.signature());
        signature.initSign(pair.getPrivate(), random);
        signature.update(signed);
        return Der.sequence(signed, algorithm, Der.bits(0, signature.sign()));
    }

    private byte[] extensions() {
        byte[] serverAndClient = Der.sequence(Der.oid(PeerCheck.SERVER_USE), Der.oid(PeerCheck.CLIENT_USE));
        return Der.sequence(
                // Digital signature and key encipherment.
                Der.sequence(Der.oid("2.5.29.15"), TRUE, Der.octets(Der.bits(5, new byte[] {(byte) 0xa0}))),
                Der.sequence(Der.oid("2.5.29.37"), Der.octets(serverAndClient)),
                basicConstraints(),
                Der.sequence(Der.oid("2.5.29.17"), Der.octets(names())));
    }

    private static byte[] basicConstraints(byte[]... fields) {
        return Der.sequence(Der.oid("2.5.29.19"), TRUE, Der.octets(Der.sequence(fields)));
    }

    private byte[] names() {
        List<byte[]> names = new ArrayList<>();
        for (String host : hosts.isEmpty() ? List.of("localhost") : hosts) {
            byte[] address = Addresses.bytes(host);
            names.add(
                    address.length > 0
                            ? Der.tagged(0x87, address)
                            : Der.tagged(0x82, host.getBytes(StandardCharsets.US_ASCII)));
        }
        return Der.sequence(names.toArray(byte[][]::new));
    }

    /** UTCTime has a two-digit year, which ends in 2049. */
    private static byte[] time(ZonedDateTime time) {
        boolean isShort = time.getYear() < 2050;
        String text = time.format(DateTimeFormatter.ofPattern(isShort ? "yyMMddHHmmss'Z'" : "yyyyMMddHHmmss'Z'"));
        return Der.tagged(isShort ? Der.UTC_TIME : Der.GENERALIZED_TIME, text.getBytes(StandardCharsets.US_ASCII));
    }
}
