package dev.akkad.store.bolt;

import static dev.akkad.base.Checks.check;

import dev.akkad.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a bbolt file of any size sequentially, holding one page per tree level in memory.
 *
 * <p>The first pages state the page count, so the records are passed twice: to {@link #measuring}, then to
 * {@link #writing}. Both passes need the same records in the same order: buckets in any order, each bucket's keys
 * ascending.
 */
public final class BoltWriter {
    /** Size of a page: that of the operating systems etcd mostly runs on. */
    public static final int PAGE_BYTES = 4096;

    private static final long FREELIST = 2;
    private static final long FIRST = 3;

    private final @Nullable BoltLayout measured;
    private final PageAllocator pages;
    private final Map<String, byte[]> buckets = new TreeMap<>();
    private @Nullable TreeWriter bucket;
    private String name = "";
    private byte @Nullable [] lastKey;

    private BoltWriter(@Nullable BoltLayout measured, @Nullable Consumer<byte[]> sink) {
        this.measured = measured;
        this.pages = new PageAllocator(sink, FIRST);
    }

    /** The first pass: computes the layout and writes nothing. */
    public static BoltWriter measuring() {
        return new BoltWriter(null, null);
    }

    /** The second pass: gives whole pages to the sink, in order. @param transaction id of the last one, at least 1 */
    public static BoltWriter writing(BoltLayout layout, long transaction, Consumer<byte[]> sink) {
        for (int meta = 0; meta < 2; meta++) {
            // The second meta gets the previous transaction id, as in bbolt's own copies, so the first one wins.
            sink.accept(
                    new BoltMeta(PAGE_BYTES, layout.root(), FREELIST, layout.pages(), transaction - meta).encode(meta));
        }
        byte[] freelist = new byte[PAGE_BYTES];
        PageFormat.header(PageFormat.buffer(freelist), FREELIST, PageFormat.FREELIST, 0, 0);
        sink.accept(freelist);
        return new BoltWriter(layout, sink);
    }

    /** Begins a bucket; names are ASCII. */
    public void beginBucket(String bucketName) {
        check(bucket == null, "bucket %s begun inside bucket %s", bucketName, name);
        check(!buckets.containsKey(bucketName), "bucket %s comes twice", bucketName);
        name = bucketName;
        bucket = new TreeWriter(pages);
        lastKey = null;
    }

    public void put(byte[] key, byte[] value) {
        add(TreeLevel.Element.of(0, key, value));
    }

    /** Like {@link #put}, in the first pass, which needs only the length of a value. */
    public void measure(byte[] key, int valueBytes) {
        check(measured == null, "a record of bucket %s lacks its value", name);
        add(new TreeLevel.Element(0, Bytes.wrap(key), Bytes.EMPTY, valueBytes, 0));
    }

    private void add(TreeLevel.Element element) {
        byte[] key = element.key().unsafeArray();
        if (bucket == null) {
            throw new AssertionError("record outside a bucket, after bucket " + name);
        }
        check(lastKey == null || Arrays.compareUnsigned(lastKey, key) < 0, "keys of bucket %s do not ascend", name);
        lastKey = key;
        bucket.add(element);
    }

    public void endBucket() {
        if (bucket == null) {
            throw new AssertionError("bucket " + name + " is already ended");
        }
        buckets.put(name, bucket.endBucket());
        bucket = null;
    }

    /** Ends the file, and checks that it matches the measured layout. */
    public BoltLayout finish() {
        check(bucket == null, "bucket %s was not ended", name);
        TreeWriter root = new TreeWriter(pages);
        buckets.forEach((key, value) ->
                root.add(TreeLevel.Element.of(PageFormat.IS_BUCKET, key.getBytes(StandardCharsets.US_ASCII), value)));
        BoltLayout layout = new BoltLayout(root.endTree(), pages.next());
        check(measured == null || measured.equals(layout), "wrote %s, measured %s", layout, measured);
        return layout;
    }
}
