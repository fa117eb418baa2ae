package dev.akkad.ctl.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.ctl.backup.storage.Storage;
import dev.akkad.input.FileText;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.level.DamagedException;
import dev.akkad.wire.pb.backuppb.Change;
import dev.akkad.wire.pb.backuppb.Changes;
import dev.akkad.wire.pb.backuppb.Header;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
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

    public Repository(Storage storage) {
        this.storage = storage;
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
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Returns false if the object exists. */
    public boolean create(Name name, Header header, Storage.Content content) throws IOException {
        Header stamped = header.toBuilder().setFormat(FORMAT).build();
        return storage.create(name.toString(), out -> ObjectWriter.write(out, stamped, content));
    }

    public boolean create(Name name, long clusterId, List<Change> changes) throws IOException {
        byte[] content = Changes.newBuilder().addAllChanges(changes).build().toByteArray();
        Change last = changes.get(changes.size() - 1);
        Header header = Header.newBuilder()
                .setClusterId(clusterId)
                .setRevision(last.getRevision())
                .setTime(last.getTime())
                .setContentBytes(content.length)
                .setContentSha256(sha256(content))
                .build();
        return create(name, header, out -> out.write(content));
    }

    /** Returns the changes of the stored object, which are another program's if that one came first. */
    public List<Change> append(long generation, long clusterId, List<Change> changes) throws IOException {
        Name name = Name.changes(generation, changes.get(0).getRevision());
        return create(name, clusterId, changes) ? changes : changes(name);
    }

    public void mark(Name marker) throws IOException {
        storage.create(marker.toString(), out -> {});
    }

    public Header header(Name name) throws IOException {
        try {
            return header(name, storage.head(name.toString(), GzipHeader.BYTES_MAX));
        } catch (NoSuchFileException | ZipException | EOFException e) {
            throw damaged(name, e);
        }
    }

    private static Header header(Name name, byte[] start) throws IOException {
        Header header = GzipHeader.decode(start);
        if (header.getFormat() > FORMAT) {
            throw new IOException(name + " has format " + header.getFormat() + ", which needs a newer release");
        }
        return header;
    }

    /** Copies an object's content and checks its CRC. */
    public Header read(Name name, OutputStream content) throws IOException {
        return stream(name, (header, in) -> in.transferTo(content));
    }

    /** Checks the CRC after the reader is done, which need not read to the end. */
    Header stream(Name name, ContentReader reader) throws IOException {
        try (InputStream in = storage.open(name.toString())) {
            byte[] start = in.readNBytes(GzipHeader.BYTES_MAX);
            Header header = header(name, start);
            try (InputStream inflated = new ObjectReader(
                    new SequenceInputStream(new ByteArrayInputStream(start), in), header.getContentBytes())) {
                reader.read(header, new DataInputStream(new BufferedInputStream(inflated, BUFFER_BYTES)));
                inflated.transferTo(OutputStream.nullOutputStream());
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
        return ByteString.copyFrom(SnapshotFile.sha256().digest(bytes));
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
