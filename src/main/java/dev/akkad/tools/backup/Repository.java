package dev.akkad.tools.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.base.input.FileText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.backuppb.Changes;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.store.level.Checksums;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.encryption.Identities;
import dev.akkad.tools.backup.encryption.Label;
import dev.akkad.tools.backup.encryption.Recipients;
import dev.akkad.tools.backup.storage.ArchivedException;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.parser.Values;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.NoSuchFileException;
import java.security.DigestOutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads and writes a backup's objects. One that is damaged or missing is a {@link DamagedException} that names it. */
public final class Repository {
    private static final int FORMAT = 1;
    private static final int BUFFER_BYTES = 1 << 18;

    @FunctionalInterface
    interface ContentReader {
        void read(Header header, DataInputStream content) throws IOException;
    }

    private final Storage storage;
    private final Recipients recipients;
    private final Identities identities;
    private final Set<Name> unencrypted = new ConcurrentSkipListSet<>();

    /** @param recipients to whom new objects are encrypted; @param identities with which encrypted ones are read */
    public Repository(Storage storage, Recipients recipients, Identities identities) {
        this.storage = storage;
        this.recipients = recipients;
        this.identities = identities;
    }

    public Repository(Storage storage) {
        this(storage, Recipients.NONE, Identities.NONE);
    }

    /** @param flags include {@code BackupFlags.IDENTITY} */
    public static Repository forReading(Storage storage, Values flags) throws IOException {
        return new Repository(
                storage,
                Recipients.NONE,
                Identities.in(
                        flags.list("identity").stream().map(TypedPaths::of).toList()));
    }

    public Recipients recipients() {
        return recipients;
    }

    public Storage storage() {
        return storage;
    }

    public Catalog catalog() throws IOException {
        return new Catalog(storage.list());
    }

    /** @throws IOException if there is nothing to restore */
    public Catalog restorableCatalog() throws IOException {
        Catalog catalog = catalog();
        if (catalog.all(Name.Kind.SNAPSHOT).isEmpty()) {
            throw new IOException(storage + " holds no " + (catalog.all().isEmpty() ? "backup" : "snapshot"));
        }
        return catalog;
    }

    public boolean exists(Name name) throws IOException {
        try {
            storage.head(name.toString(), 1);
            return true;
        } catch (ArchivedException e) {
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Returns false if the object exists. */
    public boolean create(Name name, Header header, Storage.Content content) throws IOException {
        Header stamped = header.toBuilder().setFormat(FORMAT).build();
        return recipients.isEmpty()
                ? storage.create(name.toString(), out -> ObjectWriter.write(out, stamped, content))
                : createEncrypted(name, stamped, content);
    }

    /** No later verification by this program can read it, so it is read back at once. */
    private boolean createEncrypted(Name name, Header header, Storage.Content content) throws IOException {
        // A checksum of the content would confirm a guess of it.
        Header open = header.toBuilder()
                .clearContentSha256()
                .clearHash()
                .setRecipients(recipients.id())
                .build();
        MessageDigest sha = Checksums.sha256();
        boolean isNew = storage.create(name.toString(), out -> {
            try (OutputStream sealed = recipients.encrypt(new DigestOutputStream(out, sha), GzipHeader.encode(open))) {
                ObjectWriter.write(sealed, header, content);
            }
        });
        if (isNew) {
            byte[] written = sha.digest();
            try (InputStream in = storage.open(name.toString())) {
                in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), sha));
            }
            if (!Arrays.equals(written, sha.digest())) {
                throw damaged(name, "the storage returns other bytes than were written");
            }
        }
        return isNew;
    }

    /** @param header with the origin; returns false if the object exists */
    public boolean create(Name name, Header.Builder header, List<Change> changes) throws IOException {
        byte[] content = Changes.newBuilder().addAllChanges(changes).build().toByteArray();
        Change last = changes.get(changes.size() - 1);
        header.setRevision(last.getRevision())
                .setTime(last.getTime())
                .setContentBytes(content.length)
                .setContentSha256(sha256(content));
        if (!recipients.isEmpty()) {
            Comparison.fingerprinted(header, changes, recipients);
        }
        return create(name, header.build(), out -> out.write(content));
    }

    /** Empty if it has stored them; otherwise another program's object came first. */
    public Optional<Comparison> append(long generation, Origin origin, List<Change> changes) throws IOException {
        Name name = Name.changes(generation, changes.get(0).getRevision());
        return create(name, origin.header(), changes) ? Optional.empty() : Optional.of(comparison(name));
    }

    /** With a start, or some changes. Needs no private key. */
    public Comparison comparison(Name name) throws IOException {
        Header header = header(name);
        return header.getRecipients() == 0
                ? Comparison.ofChanges(header, changes(name))
                : Comparison.ofFingerprints(
                        header, name.kind() == Name.Kind.START ? header.getRevision() : name.revision(), recipients);
    }

    public void mark(Name marker) throws IOException {
        storage.create(marker.toString(), out -> {});
    }

    /** Needs no private key, and so lacks the hashes of an encrypted object. */
    public Header header(Name name) throws IOException {
        try {
            return header(name, storage.head(name.toString(), GzipHeader.BYTES_MAX));
        } catch (NoSuchFileException | ZipException | EOFException e) {
            throw damaged(name, e);
        }
    }

    /** Empty if a lifecycle rule has archived or deleted it, or if it is damaged; a verification reports that. */
    public Optional<Header> intactHeader(Name name) throws IOException {
        try {
            return Optional.of(header(name));
        } catch (DamagedException e) {
            return Optional.empty();
        }
    }

    private static Header header(Name name, byte[] start) throws IOException {
        Header header = GzipHeader.decode(
                Label.isIn(start)
                        ? Label.of(start).orElseThrow(() -> new ZipException("its age header is wrong"))
                        : start);
        if (header.getFormat() > FORMAT) {
            throw new IOException(name + " has format " + header.getFormat() + ", which needs a newer release");
        }
        return header;
    }

    public boolean hasIdentities() {
        return identities != Identities.NONE;
    }

    /** Anybody who may write to the storage could have made an object that needs no key. */
    public Optional<String> warningOfUnencrypted() {
        return unencrypted.stream()
                .max(Comparator.naturalOrder())
                .map(newest -> "warning: " + unencrypted.size() + " of the objects are not encrypted; the newest is "
                        + newest);
    }

    /** Whether no given key opens it. */
    boolean isLocked(Name name) throws IOException {
        try {
            wholeHeader(name);
            return false;
        } catch (LockedObjectException e) {
            return true;
        }
    }

    /** With the hashes. */
    Header wholeHeader(Name name) throws IOException {
        try (InputStream in = decrypted(name, new ByteArrayInputStream(storage.head(name.toString(), BUFFER_BYTES)))) {
            return header(name, in.readNBytes(GzipHeader.BYTES_MAX));
        } catch (NoSuchFileException | ZipException | EOFException e) {
            throw damaged(name, e);
        }
    }

    /** The gzip file of an object. */
    private InputStream decrypted(Name name, InputStream stored) throws IOException {
        byte[] start = stored.readNBytes(GzipHeader.BYTES_MAX);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), stored);
        if (!Label.isIn(start) && hasIdentities()) {
            unencrypted.add(name);
        }
        try {
            return Label.isIn(start) ? identities.decrypt(whole) : whole;
        } catch (Identities.LockedException e) {
            header(name, start); // damage there also keeps a key from fitting
            throw new LockedObjectException(name, e);
        } catch (GeneralSecurityException e) {
            throw new DamagedException(name + " is damaged: " + e.getMessage(), e);
        }
    }

    /** Copies an object's content and checks its CRC. */
    public Header read(Name name, OutputStream content) throws IOException {
        return stream(name, (header, in) -> in.transferTo(content));
    }

    /** Checks the CRC after the reader is done, which need not read to the end. */
    Header stream(Name name, ContentReader reader) throws IOException {
        try (InputStream stored = storage.open(name.toString());
                InputStream in = decrypted(name, stored)) {
            byte[] start = in.readNBytes(GzipHeader.BYTES_MAX);
            Header header = header(name, start);
            try (InputStream inflated = new ObjectReader(
                    new SequenceInputStream(new ByteArrayInputStream(start), in), header.getContentBytes())) {
                reader.read(header, new DataInputStream(new BufferedInputStream(inflated, BUFFER_BYTES)));
                inflated.transferTo(OutputStream.nullOutputStream());
                in.transferTo(OutputStream.nullOutputStream()); // age checks its end there
            }
            return header;
        } catch (NoSuchFileException | ZipException | EOFException e) {
            throw damaged(name, e);
        }
    }

    /** At least one. */
    public List<Change> changes(Name name) throws IOException {
        return changes(name, true);
    }

    /** @param checksSha256 in addition to gzip's CRC */
    List<Change> changes(Name name, boolean checksSha256) throws IOException {
        byte[][] read = {{}};
        Header header = stream(name, (announced, in) -> {
            read[0] = new byte[Math.toIntExact(announced.getContentBytes())];
            in.readFully(read[0]);
        });
        byte[] content = read[0];
        if (checksSha256 && !sha256(content).equals(header.getContentSha256())) {
            throw damaged(name, "its SHA-256 is wrong");
        }
        CodedInputStream shared = UnsafeByteOperations.unsafeWrap(content).newCodedInput();
        shared.enableAliasing(true);
        List<Change> changes = Changes.parseFrom(shared).getChangesList();
        if (changes.isEmpty()
                || name.kind() == Name.Kind.CHANGES && changes.get(0).getRevision() != name.revision()) {
            throw damaged(name, "it holds other revisions");
        }
        return changes;
    }

    private static ByteString sha256(byte[] bytes) {
        return ByteString.copyFrom(Checksums.sha256().digest(bytes));
    }

    static DamagedException damaged(Name name, IOException cause) {
        return cause instanceof NoSuchFileException
                ? new DamagedException(name + " is missing")
                : damaged(name, cause instanceof EOFException ? "it is truncated" : FileText.of(cause));
    }

    static DamagedException damaged(Name name, String reason) {
        return new DamagedException(name + " is damaged: " + reason);
    }

    /** Inflates an object, and checks its length. */
    private static final class ObjectReader extends GZIPInputStream {
        private long left;

        ObjectReader(InputStream in, long contentBytes) throws IOException {
            super(in, BUFFER_BYTES);
            this.left = contentBytes;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int read = super.read(bytes, offset, length);
            left -= Math.max(read, 0);
            if (read < 0 ? left != 0 : left < 0) {
                throw new ZipException("its length is wrong");
            }
            return read;
        }
    }
}
