package dev.akkad.store.bolt;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a bbolt file as untrusted input: any inconsistency is a {@link BoltDamagedException} that names the place.
 * Memory holds one page per tree level and one bit per page.
 *
 * <p>Only the meta pages have checksums, so a changed value is not detected here.
 */
public final class BoltFile implements Closeable {
    /** Receives a bucket's records in key order, and may keep both arrays. */
    @FunctionalInterface
    public interface Visitor extends PositionVisitor {
        void visit(byte[] key, byte[] value) throws IOException;

        @Override
        default void visit(byte[] key, byte[] value, long position) throws IOException {
            visit(key, value);
        }
    }

    @FunctionalInterface
    public interface PositionVisitor {
        /** @param position of the key in the file, which the value follows; {@link #NO_POSITION} in an inline bucket */
        void visit(byte[] key, byte[] value, long position) throws IOException;
    }

    public static final long NO_POSITION = -1;

    private static final int META_AT_MIN = 1024;
    private static final int META_AT_MAX = 1 << 16;

    private final FileChannel channel;
    private final BoltMeta meta;
    private final SortedMap<String, byte[]> buckets = new TreeMap<>();

    private BoltFile(FileChannel channel, BoltMeta meta) throws IOException {
        this.channel = channel;
        this.meta = meta;
        new BoltWalk(this).root((key, value) -> buckets.put(new String(key, StandardCharsets.ISO_8859_1), value));
    }

    /**
     * Opens a database and reads the names of its buckets.
     *
     * @param bytes length of the database, without a trailing hash
     */
    public static BoltFile open(Path file, long bytes) throws IOException {
        return open(FileChannel.open(file, StandardOpenOption.READ), bytes);
    }

    /** The same for an open file, which the database then owns. */
    public static BoltFile open(FileChannel channel, long bytes) throws IOException {
        try {
            BoltMeta meta = newestMeta(channel, Math.min(bytes, channel.size()));
            if (meta == null) {
                throw new BoltDamagedException("it has no intact meta page: it is damaged or not a bbolt database");
            }
            long whole = meta.pages() * meta.pageBytes();
            boolean possible = meta.pages() >= 3 && meta.pages() <= Long.MAX_VALUE / meta.pageBytes();
            if (!possible || whole > bytes || whole > channel.size()) {
                throw new BoltDamagedException("it is cut off: " + bytes + " bytes (expected: "
                        + Long.toUnsignedString(meta.pages()) + " pages of " + meta.pageBytes() + ")");
            }
            return new BoltFile(channel, meta);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** The second meta is one page after the first. If the first is damaged, every possible page size is tried. */
    private static @Nullable BoltMeta newestMeta(FileChannel channel, long bytes) throws IOException {
        BoltMeta first = meta(channel, 0, bytes);
        if (first != null) {
            BoltMeta second = meta(channel, first.pageBytes(), bytes);
            return second != null && second.transaction() > first.transaction() ? second : first;
        }
        for (long at = META_AT_MIN; at <= META_AT_MAX; at *= 2) {
            BoltMeta second = meta(channel, at, bytes);
            if (second != null && second.pageBytes() == at) {
                return second;
            }
        }
        return null;
    }

    private static @Nullable BoltMeta meta(FileChannel channel, long at, long bytes) throws IOException {
        return at + BoltMeta.BYTES > bytes ? null : BoltMeta.decode(read(channel, at, BoltMeta.BYTES));
    }

    private static byte[] read(FileChannel channel, long at, int length) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(length);
        while (target.hasRemaining()) {
            if (channel.read(target, at + target.position()) < 0) {
                throw new BoltDamagedException("it ends at " + channel.size() + ", within a page");
            }
        }
        return target.array();
    }

    BoltMeta meta() {
        return meta;
    }

    byte[] bytes(long page, int from, int length) throws IOException {
        return read(channel, page * meta.pageBytes() + from, length);
    }

    /** Length of the database: as much of the file as it uses. */
    public long bytes() {
        return meta.pages() * meta.pageBytes();
    }

    /** Names of the buckets, ascending. */
    public Iterable<String> buckets() {
        return Collections.unmodifiableSet(buckets.keySet());
    }

    /** Visits all records of a bucket; none if there is no such bucket. */
    public void scan(String bucket, Visitor visitor) throws IOException {
        locate(bucket, visitor);
    }

    /** Like {@link #scan}, with the records' positions. */
    public void locate(String bucket, PositionVisitor visitor) throws IOException {
        byte[] value = buckets.get(bucket);
        if (value != null) {
            new BoltWalk(this).bucket(bucket, value, visitor);
        }
    }

    /**
     * Verifies every reachable page: each is well-formed, none is used twice and, if the file has a freelist, none is
     * leaked. The records of each bucket, in the order of {@link #buckets}, go to its visitor.
     */
    public void check(Function<String, Visitor> visitors) throws IOException {
        BoltWalk walk = new BoltWalk(this);
        walk.root((key, value) -> {});
        for (Map.Entry<String, byte[]> bucket : buckets.entrySet()) {
            walk.bucket(bucket.getKey(), bucket.getValue(), visitors.apply(bucket.getKey()));
        }
        if (meta.freelist() != BoltMeta.NO_FREELIST) {
            walk.freelist(meta.freelist());
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
