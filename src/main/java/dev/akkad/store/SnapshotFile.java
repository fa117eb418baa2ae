package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.bolt.BoltDamagedException;
import dev.akkad.store.bolt.BoltFile;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.records.EtcdRecords;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * A snapshot file from etcd or akkad: a bbolt database, usually followed by its SHA-256.
 *
 * <p>The length shows whether the hash is there: a database is a multiple of 512 bytes, so the hash leaves 32 over.
 */
public final class SnapshotFile implements Closeable {
    private static final int HASH_BYTES = 32;
    private static final int BLOCK_BYTES = 512;
    private static final int BUFFER_BYTES = 1 << 16;

    /**
     * What {@code snapshot status} shows.
     *
     * @param hash CRC-32C over all buckets with all records, unsigned
     * @param revision main revision of the newest record
     * @param totalKeys live keys
     * @param totalBytes length of the database
     * @param version storage version, empty = not recorded
     */
    public record Status(int hash, long revision, long totalKeys, long totalBytes, String version) {}

    private final BoltFile database;

    private SnapshotFile(BoltFile database) {
        this.database = database;
    }

    /** Opens a snapshot, or the database of a data directory, without verifying a hash. */
    public static SnapshotFile open(Path file) throws IOException {
        long bytes = size(file);
        try {
            return new SnapshotFile(BoltFile.open(file, bytes - (hasHash(bytes) ? HASH_BYTES : 0)));
        } catch (BoltDamagedException e) {
            throw damaged(file, e);
        }
    }

    /** Opens a snapshot that ends in a hash, without verifying it. Closing the snapshot closes the file. */
    public static SnapshotFile open(FileChannel file) throws IOException {
        return new SnapshotFile(BoltFile.open(file, file.size() - HASH_BYTES));
    }

    /** Opens a snapshot after verifying its hash. */
    public static SnapshotFile openVerified(Path file, ReadProgress progress) throws IOException {
        long bytes = size(file);
        if (!hasHash(bytes)) {
            throw new DamagedException("snapshot missing hash but --skip-hash-check=false");
        }
        try (FileChannel channel = FileChannel.open(file)) {
            verifyHash(channel, progress);
        }
        return open(file);
    }

    private static long size(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("read " + file + ": is a directory");
        }
        try {
            return Files.size(file);
        } catch (NoSuchFileException e) {
            FileNotFoundException missing = new FileNotFoundException("open " + file + ": no such file or directory");
            missing.initCause(e);
            throw missing;
        }
    }

    public static boolean hasHash(long bytes) {
        return bytes % BLOCK_BYTES == HASH_BYTES;
    }

    public static void verifyHash(FileChannel file, ReadProgress progress) throws IOException {
        long bytes = file.size() - HASH_BYTES;
        Sha256Stream sha = new Sha256Stream();
        InputStream input = Channels.newInputStream(file.position(0));
        byte[] buffer = new byte[BUFFER_BYTES];
        long left = bytes;
        while (left > 0) {
            int read = input.readNBytes(buffer, 0, (int) Math.min(left, buffer.length));
            if (read == 0) {
                throw new DamagedException("the snapshot became shorter while it was read");
            }
            sha.write(buffer, 0, read);
            left -= read;
            progress.at(ReadProgress.Phase.VERIFYING, bytes - left, bytes);
        }
        byte[] expected = input.readNBytes(HASH_BYTES);
        byte[] found = sha.digest();
        if (!Arrays.equals(expected, found)) {
            throw new DamagedException("expected sha256 " + decimal(expected) + ", got " + decimal(found));
        }
    }

    /** As Go prints bytes. */
    private static String decimal(byte[] bytes) {
        StringJoiner numbers = new StringJoiner(" ", "[", "]");
        for (byte b : bytes) {
            numbers.add(Integer.toString(b & 0xff));
        }
        return numbers.toString();
    }

    static DamagedException damaged(Path file, BoltDamagedException e) {
        return new DamagedException(file + " is not an intact snapshot: " + e.getMessage(), e);
    }

    public BoltFile database() {
        return database;
    }

    /**
     * The state machine that a restore would produce, for hashing or inspection; valid while this file is open.
     *
     * @param withKeys whether to load the keys too; their index takes memory
     */
    public Machine machine(boolean withKeys) throws IOException {
        return Machine.open(ScannedStore.of(database, withKeys), MachineSettings.DEFAULT);
    }

    /** The members of the cluster that it was taken from. */
    public List<MemberRecord> members() throws IOException {
        List<MemberRecord> members = new ArrayList<>();
        try {
            database.scan(
                    MachineStore.Bucket.MEMBERS.etcdName(),
                    (key, value) -> members.add(MemberRecord.decode(Bytes.wrap(value))));
            return members;
        } catch (IllegalArgumentException e) {
            return List.of(); // a restore replaces these records, so their damage must not prevent it
        }
    }

    /** Verifies every page, as bbolt's own check does. */
    public void check() throws IOException {
        check(bucket -> (key, value) -> {});
    }

    private void check(Function<String, BoltFile.Visitor> visitors) throws IOException {
        try {
            database.check(visitors);
        } catch (BoltDamagedException e) {
            throw new DamagedException("snapshot file integrity check failed: " + e.getMessage(), e);
        }
    }

    /** Reads and verifies the whole file, once, holding the live keys in memory. */
    public Status status() throws IOException {
        Summary summary = new Summary();
        check(summary::begin);
        return new Status(
                (int) summary.crc.getValue(), summary.revision, summary.live.size(), database.bytes(), summary.version);
    }

    /** Accumulates the status over all records. */
    private static final class Summary {
        private final CRC32C crc = new CRC32C();
        private final Set<Bytes> live = new HashSet<>();
        private String bucket = "";
        private long revision;
        private String version = "";

        BoltFile.Visitor begin(String name) {
            bucket = name;
            crc.update(Bytes.utf8(name).unsafeArray());
            return this::add;
        }

        void add(byte[] key, byte[] value) throws IOException {
            crc.update(key);
            crc.update(value);
            if (bucket.equals(Bucket.REVISIONS_NAME)) {
                addRevision(Bytes.wrap(key), Bytes.wrap(value));
            } else if (bucket.equals(Bucket.META.etcdName()) && EtcdRecords.STORAGE_VERSION.equals(Bytes.wrap(key))) {
                version = Bytes.wrap(value).utf8();
            }
        }

        private void addRevision(Bytes key, Bytes value) throws IOException {
            try {
                revision = RevisionCodec.decode(key).main();
                Bytes name = KeyValueCodec.decodeWithoutValue(value).key();
                if (RevisionCodec.isTombstone(key)) {
                    live.remove(name);
                } else if (!name.isEmpty()) {
                    live.add(name);
                }
            } catch (IllegalArgumentException e) {
                throw new DamagedException("bucket key holds an invalid revision: " + e.getMessage(), e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        database.close();
    }
}
