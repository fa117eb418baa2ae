package dev.akkad.store.table;

import static dev.akkad.store.level.Checksums.crc32c;
import static dev.akkad.store.level.Tenancy.own;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The file that says what the store holds: the whole state, then one appended {@link Edit} for each commit. Once the
 * edits outweigh the state, a new file replaces it by a rename.
 *
 * <p>The file begins with a mark, {synced length 4, checksum 4}, which is written after each sync. It tells a commit
 * that a power cut tore from one that was damaged or cut off later. A mark that is older or torn is harmless.
 *
 * <p>A record is {length 4, CRC32C of its offset and length 4, edit, CRC32C of the edit 4}. An edit consists of varints
 * and of byte strings after their length: {format 2, index, term, count, that many {table, first revision, length,
 * sealed, {slots kept, slots removed}…, records or 0, 0}, count, that many {key, present, value}}.
 */
final class Catalog {
    /**
     * @param first the revision of a table's first record, which tells it from another table of the same length
     * @param bytes of its records; 0 = it is deleted
     * @param records how many slots it has; 0 = unknown, because a release up to c37a5dea wrote the listing
     * @param removed slots, beside those of earlier edits
     */
    record Listing(long first, int bytes, int records, boolean isSealed, BitSet removed) {
        static Listing of(Table table, BitSet removed) {
            return new Listing(
                    table.first().main(), table.bytes(), table.slots().count(), table.isSealed(), removed);
        }
    }

    /** @param buckets records other than revisions; null = deleted */
    record Edit(long index, long term, Map<Long, Listing> tables, Map<Bytes, @Nullable Bytes> buckets) {}

    static final String NAME = "catalog";
    private static final int FORMAT = 2;
    private static final int HEADER_BYTES = 8;
    private static final int MARK_BYTES = 8;

    /** What a lease takes of the heap while a store is opened. */
    private static final int BUCKET_RECORD_BYTES = 330;

    final Path path;
    private final TableSettings settings;
    private long wholeBytes;
    private long bytes;
    /** The file may end in something else than the last successful commit. */
    private boolean isInDoubt;

    Catalog(Path directory, TableSettings settings) {
        this.path = directory.resolve(NAME);
        this.settings = settings;
    }

    /** Reads the file as one edit of an empty store. */
    Edit read() throws IOException {
        if (Files.notExists(path)) {
            throw new DamagedException("store " + path.getParent() + " is damaged: its catalog is missing");
        }
        byte[] file = Files.readAllBytes(path);
        Edit state = new Edit(0, 0, new TreeMap<>(), new TreeMap<>());
        int at = MARK_BYTES;
        for (int length; (length = intactLength(file, at)) >= 0; ) {
            state = decode(CodedInputStream.newInstance(file, at + HEADER_BYTES, length), state);
            at += HEADER_BYTES + length + Integer.BYTES;
            wholeBytes = wholeBytes == 0 ? at : wholeBytes;
        }
        if (at == MARK_BYTES || at < syncedBytes(file)) {
            throw new DamagedException("catalog " + path + " is damaged: bad or missing record at byte " + at);
        }
        requireHeap(
                state.tables().values().stream().mapToLong(Listing::records).sum(),
                state.buckets().size());
        bytes = at;
        isInDoubt = at < file.length;
        return state;
    }

    /** The index and the leases come later, and take up to three times as much again. */
    private static void requireHeap(long revisions, long bucketRecords) {
        long heapBytes = TableSet.SLOT_BYTES * revisions + BUCKET_RECORD_BYTES * bucketRecords;
        if (heapBytes > HeapPlan.ofThisProcess().startBytesMax()) {
            throw HeapPlan.tooSmall(heapBytes, 4 * heapBytes);
        }
    }

    private static int syncedBytes(byte[] file) {
        int synced = ByteBuffer.wrap(file).getInt();
        return Arrays.equals(mark(synced), Arrays.copyOf(file, MARK_BYTES)) ? synced : 0;
    }

    private static byte[] mark(int syncedBytes) {
        return ByteBuffer.allocate(MARK_BYTES)
                .putInt(syncedBytes)
                .putInt(headerChecksum(0, syncedBytes))
                .array();
    }

    /** The length of the edit in the record at {@code at}; -1 if no intact record begins there. */
    private static int intactLength(byte[] file, int at) {
        ByteBuffer in = ByteBuffer.wrap(file);
        int room = file.length - at - HEADER_BYTES - Integer.BYTES;
        int length = room < 0 ? -1 : in.getInt(at);
        boolean isIntact = length > 0
                && length <= room
                && in.getInt(at + Integer.BYTES) == headerChecksum(at, length)
                && in.getInt(at + HEADER_BYTES + length) == crc32c(file, at + HEADER_BYTES, length);
        return isIntact ? length : -1;
    }

    /** Whether the file may list other tables than the last successful commit. */
    boolean isInDoubt() {
        return isInDoubt;
    }

    /** Whether {@link #rewrite} must come before the next {@link #append}; a rewrite that fails leaves it so. */
    boolean needsRewrite() {
        return isInDoubt || bytes - wholeBytes > Math.max(wholeBytes, settings.catalogBytes());
    }

    void rewrite(Edit whole) throws IOException {
        byte[] record = record(MARK_BYTES, whole);
        int length = MARK_BYTES + record.length;
        Directories.replace(
                path, ByteBuffer.allocate(length).put(mark(length)).put(record).array());
        wholeBytes = length;
        bytes = length;
        isInDoubt = false;
    }

    void append(Edit edit) throws IOException {
        byte[] record = record(bytes, edit);
        isInDoubt = true;
        try (RandomAccessFile file = new RandomAccessFile(own(path).toFile(), "rw")) {
            own(path); // again, because the directory may have been replaced just before the file was opened
            if (file.length() != bytes) {
                throw new IOException("catalog " + path + " was changed or deleted while in use");
            }
            file.seek(bytes);
            file.write(record);
            if (settings.sync()) {
                file.getChannel().force(true); // unlike the descriptor's sync, it names a full disk
            }
            file.seek(0);
            file.write(mark(Math.toIntExact(bytes + record.length)));
        }
        bytes += record.length;
        isInDoubt = false;
    }

    private static byte[] record(long at, Edit edit) throws IOException {
        byte[] encoded = encode(edit);
        return ByteBuffer.allocate(HEADER_BYTES + encoded.length + Integer.BYTES)
                .putInt(encoded.length)
                .putInt(headerChecksum(at, encoded.length))
                .put(encoded)
                .putInt(crc32c(encoded, 0, encoded.length))
                .array();
    }

    private static byte[] encode(Edit edit) throws IOException {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(encoded);
        write(out, FORMAT, edit.index(), edit.term(), edit.tables().size());
        for (Map.Entry<Long, Listing> table : edit.tables().entrySet()) {
            Listing listing = table.getValue();
            write(out, table.getKey(), listing.first(), listing.bytes(), listing.isSealed() ? 1 : 0);
            for (int end = 0, begin; (begin = listing.removed().nextSetBit(end)) >= 0; ) {
                int kept = begin - end;
                end = listing.removed().nextClearBit(begin);
                write(out, kept, end - begin);
            }
            write(out, listing.records(), 0);
        }
        write(out, edit.buckets().size());
        for (Map.Entry<Bytes, @Nullable Bytes> record : edit.buckets().entrySet()) {
            Bytes value = record.getValue();
            out.writeByteArrayNoTag(record.getKey().unsafeArray());
            out.writeBoolNoTag(value != null);
            out.writeByteArrayNoTag((value == null ? Bytes.EMPTY : value).unsafeArray());
        }
        out.flush();
        return encoded.toByteArray();
    }

    private static void write(CodedOutputStream out, long... numbers) throws IOException {
        for (long number : numbers) {
            out.writeUInt64NoTag(number);
        }
    }

    /** Applies an encoded edit to the maps of {@code state}. */
    private Edit decode(CodedInputStream in, Edit state) throws IOException {
        int format = in.readUInt32();
        if (format != FORMAT) {
            throw new IOException(path + " is of format " + format + " (expected: " + FORMAT + ")");
        }
        Edit next = new Edit(in.readUInt64(), in.readUInt64(), state.tables(), state.buckets());
        for (int count = in.readUInt32(); count > 0; count--) {
            long number = in.readUInt64();
            Listing before = state.tables().remove(number);
            Listing listing = decodeListing(in, before == null ? new BitSet() : before.removed());
            if (listing.bytes() > 0) {
                state.tables().put(number, listing);
            }
        }
        int records = in.readUInt32();
        requireHeap(0, Math.max(records, state.buckets().size()));
        for (int count = records; count > 0; count--) {
            Bytes key = Bytes.wrap(in.readByteArray());
            boolean isPresent = in.readBool();
            Bytes value = Bytes.wrap(in.readByteArray());
            state.buckets().compute(key, (same, before) -> isPresent ? value : null);
        }
        return next;
    }

    private static Listing decodeListing(CodedInputStream in, BitSet removed) throws IOException {
        long first = in.readUInt64();
        int bytes = in.readUInt32();
        boolean isSealed = in.readBool();
        for (int end = 0; ; ) {
            int kept = in.readUInt32();
            int length = in.readUInt32();
            if (length == 0) {
                return new Listing(first, bytes, kept, isSealed, removed);
            }
            removed.set(end + kept, end + kept + length);
            end += kept + length;
        }
    }

    private static int headerChecksum(long at, int length) {
        return crc32c(ByteBuffer.allocate(12).putLong(at).putInt(length).array(), 0, 12);
    }
}
