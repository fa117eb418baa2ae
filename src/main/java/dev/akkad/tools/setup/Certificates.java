package dev.akkad.tools.setup;

import dev.akkad.base.tls.RevocationLists;
import dev.akkad.base.tls.TlsException;
import dev.akkad.base.tls.Validity;
import dev.akkad.tools.pki.Authority;
import dev.akkad.tools.pki.KeyedCertificate;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bouncycastle.cert.X509CertificateHolder;

/** Issues, renews and revokes the certificates in the directory's folders. */
final class Certificates {
    private static final Duration USUAL_LIFETIME = Duration.ofDays(365);

    /** Time passes between choosing a lifetime and signing. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    /** A certificate, and where it lies. */
    record Held(String folder, Credential credential, X509CertificateHolder certificate) {
        String file() {
            return folder + credential.certificate;
        }

        String keyFile() {
            return folder + credential.key;
        }
    }

    private final Draft draft;
    private final Authorities authorities;
    private final Ledger ledger;
    private final Optional<Duration> givenLifetime;
    private final Consumer<String> report;

    Certificates(Draft draft, Authorities authorities, Optional<Duration> givenLifetime, Consumer<String> report)
            throws IOException {
        this.draft = draft;
        this.authorities = authorities;
        this.ledger = Ledger.read(draft);
        this.givenLifetime = givenLifetime;
        this.report = report;
    }

    List<Held> in(List<String> folders) throws IOException {
        List<Held> held = new ArrayList<>();
        for (String folder : folders) {
            for (Credential credential : Credential.values()) {
                if (draft.exists(folder + credential.certificate)) {
                    held.add(new Held(folder, credential, read(draft, folder + credential.certificate)));
                }
            }
        }
        return held;
    }

    static X509CertificateHolder read(Draft draft, String file) throws IOException {
        return KeyedCertificate.certificateIn(draft.text(file), draft.path(file).toString());
    }

    /** Empty if there is no such file. */
    static Set<BigInteger> revokedIn(Draft draft, String list) throws IOException {
        byte[] bytes = draft.read(list);
        try {
            return bytes == null ? Set.of() : RevocationLists.serials(draft.path(list), bytes);
        } catch (TlsException e) {
            throw new IOException(e.text(), e);
        }
    }

    /** Records what the folders hold and the ledger lacks, and what any list of a member revokes. */
    void adopt(List<String> memberFolders, List<String> allFolders) throws IOException {
        for (Held held : in(allFolders)) {
            if (ledger.find(held.certificate()).isEmpty()
                    && authorities.haveSigned(held.certificate(), held.credential())) {
                ledger.add(
                        held.file(), held.certificate(), Authority.lifetimeOf(held.certificate()), Ledger.Origin.FOUND);
            }
        }
        Set<BigInteger> listed = new HashSet<>();
        for (String folder : memberFolders) {
            for (BigInteger serial : revokedIn(draft, folder + Folders.REVOCATIONS)) {
                ledger.addUnknown(serial); // the ledger is an older copy, or lost
                listed.add(serial);
            }
            for (SettingsText settings : List.of(
                    SettingsText.read(draft, folder + MemberFile.NAME), SettingsText.read(draft, MemberFile.SHARED))) {
                for (String list : ownLists(settings)) {
                    listed.addAll(revokedIn(draft, list.startsWith("/") ? list : folder + list));
                    listed.addAll(revokedIn(draft, list));
                }
            }
        }
        // A short number may be one of another authority, and so of an innocent certificate on the other port.
        listed.stream().filter(serial -> serial.bitLength() > Long.SIZE).forEach(ledger::addUnknown);
        revoke(entry -> listed.contains(entry.serial()));
    }

    /** The revocation lists that an operator has named. */
    static List<String> ownLists(SettingsText settings) {
        return settings.keys().stream()
                .filter(key -> key.endsWith("crl-file"))
                .map(settings::orEmpty)
                .filter(list -> !list.isEmpty() && !list.equals(Folders.REVOCATIONS))
                .toList();
    }

    void issue(String folder, Credential credential, String name, List<String> hosts) throws IOException {
        Authority.Use use = switch (credential) {
            case SERVER -> Authority.Use.SERVER; // so a member is nobody's user
            case PEER -> Authority.Use.BOTH;
            case BACKUP, CLIENT -> Authority.Use.CLIENT;
        };
        Authority signer = authorities.signerOf(credential);
        Duration lifetime = givenLifetime.orElse(USUAL_LIFETIME);
        store(
                folder,
                credential,
                signer.issue(name, use, hosts, limited(lifetime, signer, folder + credential.certificate)),
                lifetime);
    }

    private void store(String folder, Credential credential, KeyedCertificate pair, Duration lifetime)
            throws IOException {
        draft.write(folder + credential.key, pair.keyPem());
        draft.write(folder + credential.certificate, pair.certificatePem());
        ledger.add(folder + credential.certificate, pair.certificate(), lifetime, Ledger.Origin.ISSUED);
    }

    /** A lifetime that the operator has given is never shortened, but refused. */
    private Duration limited(Duration lifetime, Authority signer, String file) throws IOException {
        Duration left = Duration.between(Instant.now(), signer.expiry()).minus(MARGIN);
        if (left.isNegative()) {
            throw new IOException("the authority has expired; replace it with akkadutl rekey");
        }
        if (givenLifetime.isPresent() || lifetime.compareTo(left) <= 0) {
            return lifetime;
        }
        report.accept("warning: " + draft.path(file) + " ends with its authority, at " + signer.expiry());
        return left;
    }

    private Ledger.Entry entryOf(Held held) throws IOException {
        Optional<Ledger.Entry> entry = ledger.find(held.certificate());
        boolean isRevoked = entry.isPresent() && entry.get().revoked() != null;
        if (entry.isEmpty() || !isRevoked && !authorities.haveSigned(held.certificate(), held.credential())) {
            throw new IOException(draft.path(held.file()) + " was not issued by this cluster's authority");
        }
        return entry.get();
    }

    boolean isRevoked(Held held) {
        return ledger.find(held.certificate()).map(Ledger.Entry::revoked).isPresent();
    }

    boolean isRevoked(String folder, Credential credential) throws IOException {
        String file = folder + credential.certificate;
        return draft.exists(file) && isRevoked(new Held(folder, credential, read(draft, file)));
    }

    void renew(Held held) throws IOException {
        if (isRevoked(held)) {
            report.accept("skipped " + draft.path(held.file()) + ", which is revoked");
            return;
        }
        Duration lifetime = givenLifetime.orElse(entryOf(held).lifetime());
        Authority signer = authorities.signerOf(held.credential());
        X509CertificateHolder renewed = signer.renew(held.certificate(), limited(lifetime, signer, held.file()));
        // Only clients need the public point.
        if (held.credential() == Credential.CLIENT && draft.exists(held.keyFile())) {
            addPublicPoint(held);
        }
        draft.write(held.file(), KeyedCertificate.pem(renewed));
        ledger.add(held.file(), renewed, lifetime, Ledger.Origin.ISSUED);
        report.accept("renewed " + draft.path(held.file()));
    }

    private void addPublicPoint(Held held) throws IOException {
        String present = draft.text(held.keyFile());
        if (!present.startsWith("-----BEGIN PRIVATE KEY")) {
            return; // the operator has converted or encrypted it
        }
        String whole = KeyedCertificate.parse(
                        draft.text(held.file()),
                        present,
                        draft.path(held.keyFile()).toString())
                .keyPem();
        if (!whole.equals(present)) {
            draft.write(held.keyFile(), whole);
            report.accept("added the public point to " + draft.path(held.keyFile()));
        }
    }

    /** The old certificate stays in force until it is revoked. */
    void rekey(Held held) throws IOException {
        Duration lifetime = givenLifetime.orElse(entryOf(held).lifetime());
        Authority signer = authorities.signerOf(held.credential());
        store(
                held.folder(),
                held.credential(),
                signer.rekey(held.certificate(), limited(lifetime, signer, held.file())),
                lifetime);
        report.accept("replaced " + draft.path(held.keyFile()) + " and its certificate");
    }

    /** Revokes all that was ever issued to a file or a folder, and what lies there now. False if that is nothing. */
    boolean revoke(String prefix, List<Held> present) throws IOException {
        Set<String> keys = new HashSet<>();
        for (Held held : present) {
            if (ledger.find(held.certificate()).isPresent()) {
                keys.add(Ledger.keyOf(held.certificate()));
            } else {
                report.accept("warning: " + draft.path(held.file()) + " is of another authority, which must revoke it");
            }
        }
        Predicate<Ledger.Entry> isChosen = entry -> entry.file().startsWith(prefix) || keys.contains(entry.key());
        if (revoke(isChosen).stream().anyMatch(entry -> entry.origin() == Ledger.Origin.FOUND)) {
            report.accept("warning: if release 0.2.0 has renewed one of these, it has overwritten the earlier serial"
                    + " numbers. Until those expire, only a new user or new authorities shut them out.");
        }
        return ledger.all().stream().anyMatch(isChosen);
    }

    private List<Ledger.Entry> revoke(Predicate<Ledger.Entry> isChosen) {
        List<Ledger.Entry> revoked = ledger.revokeKeysOf(isChosen);
        revoked.forEach(entry -> report.accept("revoked " + draft.path(entry.file()) + ", serial number "
                + entry.serial().toString(16)));
        return revoked;
    }

    /** Whether it is in force, and the authority that issues now has not signed it. */
    boolean isOfOldAuthority(Held held) throws IOException {
        return !isRevoked(held) && !authorities.signerOf(held.credential()).hasSigned(held.certificate());
    }

    void revokeAllOfOldAuthorities() throws IOException {
        Set<String> current = new HashSet<>();
        for (Credential credential : Credential.values()) {
            current.add(authorities
                    .signerOf(credential)
                    .own()
                    .certificate()
                    .getSubject()
                    .toString());
        }
        revoke(entry -> !current.contains(entry.issuer()));
    }

    /** The files of certificates that are in force, but no longer in the directory. */
    List<String> takenAway() {
        return ledger.all().stream()
                .filter(entry -> entry.revoked() == null && entry.expiry().isAfter(Instant.now()))
                .map(Ledger.Entry::file)
                .filter(file -> !draft.exists(file))
                .distinct()
                .toList();
    }

    List<CertificateRow> rows(List<String> folders, Instant now) throws IOException {
        List<CertificateRow> rows = new ArrayList<>();
        for (String file : authorities.certificateFiles()) {
            rows.add(CertificateRow.of(file, validityOf(read(draft, file)), false, now));
        }
        for (Held held : in(folders)) {
            rows.add(CertificateRow.of(held.file(), validityOf(held.certificate()), isRevoked(held), now));
        }
        for (String file : takenAway()) {
            Ledger.Entry last = ledger.all().stream()
                    .filter(entry -> entry.file().equals(file))
                    .reduce((older, newer) -> newer)
                    .orElseThrow();
            rows.add(CertificateRow.of(
                    file, new Validity(last.expiry().minus(last.lifetime()), last.expiry()), false, now));
        }
        return rows;
    }

    private static Validity validityOf(X509CertificateHolder certificate) {
        return new Validity(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    /** Saves the ledger, and returns the members' list. That of {@code folder} is taken if it is current. */
    byte[] save(String folder) throws IOException {
        ledger.save(draft);
        String list = folder + Folders.REVOCATIONS;
        byte[] present = draft.read(list);
        return present != null && revokedIn(draft, list).equals(ledger.revoked().keySet())
                ? present
                : authorities.signerOf(Credential.CLIENT).revocationList(ledger.revoked());
    }
}
