package dev.akkad.tools.setup;

import java.io.IOException;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bouncycastle.cert.X509CertificateHolder;
import org.jspecify.annotations.Nullable;

/** Every certificate that the directory has issued, and whether it is revoked. Its file is stored data. */
final class Ledger {
    static final String FILE = Authorities.FOLDER + "issued.tsv";

    private static final String HEAD = "# serial\tfile\tissuer\tkey\tlifetime in seconds\texpiry\torigin\trevoked\n";
    private static final int FIELDS = 8;
    private static final int KEY_LETTERS = 32;

    enum Origin {
        ISSUED,
        /** It was in a folder. Release 0.2.0 may have overwritten earlier certificates of its key. */
        FOUND
    }

    /**
     * @param key a digest of its public key, which a renewal keeps
     * @param lifetime as it was asked for, even if the authority ended sooner
     */
    record Entry(
            BigInteger serial,
            String file,
            String issuer,
            String key,
            Duration lifetime,
            Instant expiry,
            Origin origin,
            @Nullable Instant revoked) {
        private Entry revokedAt(Instant now) {
            return new Entry(serial, file, issuer, key, lifetime, expiry, origin, now);
        }

        private String line() {
            String when = revoked == null ? "-" : revoked.toString();
            return String.join(
                    "\t",
                    serial.toString(16),
                    file,
                    issuer,
                    key,
                    Long.toString(lifetime.toSeconds()),
                    expiry.toString(),
                    origin.name(),
                    when + "\n");
        }
    }

    private final Map<BigInteger, Entry> entries = new LinkedHashMap<>();

    /** A line that cannot be read is an error, because it may hold a revocation. */
    static Ledger read(Draft draft) throws IOException {
        Ledger ledger = new Ledger();
        for (String line : draft.text(FILE).lines().toList()) {
            if (!line.isBlank() && !line.startsWith("#")) {
                Entry entry = parse(line)
                        .orElseThrow(() -> new IOException(draft.path(FILE) + " has a damaged line: " + line));
                ledger.entries.put(entry.serial(), entry);
            }
        }
        return ledger;
    }

    private static Optional<Entry> parse(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length < FIELDS) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Entry(
                    new BigInteger(fields[0], 16),
                    fields[1],
                    fields[2],
                    fields[3],
                    Duration.ofSeconds(Long.parseLong(fields[4])),
                    Instant.parse(fields[5]),
                    Origin.valueOf(fields[6]),
                    fields[7].equals("-") ? null : Instant.parse(fields[7])));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /** It is written first, so that no crash leaves a certificate that cannot be revoked. */
    void save(Draft draft) throws IOException {
        draft.write(FILE, entries.values().stream().map(Entry::line).collect(Collectors.joining("", HEAD, "")));
        draft.putFirst(FILE);
    }

    void add(String file, X509CertificateHolder certificate, Duration lifetime, Origin origin) throws IOException {
        Entry entry = new Entry(
                certificate.getSerialNumber(),
                file,
                certificate.getIssuer().toString(),
                keyOf(certificate),
                lifetime,
                certificate.getNotAfter().toInstant(),
                origin,
                null);
        entries.putIfAbsent(entry.serial(), entry);
    }

    /** For a serial number of which nothing else is known. */
    void addUnknown(BigInteger serial) {
        String key = "of-" + serial.toString(16);
        entries.putIfAbsent(
                serial, new Entry(serial, "unknown", "", key, Duration.ZERO, Instant.EPOCH, Origin.FOUND, null));
    }

    Optional<Entry> find(X509CertificateHolder certificate) {
        return Optional.ofNullable(entries.get(certificate.getSerialNumber()))
                .filter(entry -> entry.issuer().equals(certificate.getIssuer().toString()));
    }

    List<Entry> all() {
        return List.copyOf(entries.values());
    }

    static String keyOf(X509CertificateHolder certificate) throws IOException {
        return Updater.digest(certificate.getSubjectPublicKeyInfo().getEncoded())
                .substring(0, KEY_LETTERS);
    }

    /** Revokes every certificate with the key of a chosen one, and returns those that were in force. */
    List<Entry> revokeKeysOf(Predicate<Entry> isChosen) {
        Set<String> keys =
                entries.values().stream().filter(isChosen).map(Entry::key).collect(Collectors.toSet());
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        List<Entry> revoked = new ArrayList<>();
        for (Entry entry : all()) {
            if (keys.contains(entry.key()) && entry.revoked() == null) {
                entries.put(entry.serial(), entry.revokedAt(now));
                revoked.add(entry);
            }
        }
        return revoked;
    }

    SortedMap<BigInteger, Instant> revoked() {
        SortedMap<BigInteger, Instant> revoked = new TreeMap<>();
        for (Entry entry : entries.values()) {
            if (entry.revoked() != null) {
                revoked.put(entry.serial(), entry.revoked());
            }
        }
        return revoked;
    }
}
