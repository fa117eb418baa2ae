package dev.akkad.tools.backup.encryption;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Reads a long stream one block ahead on another thread, so that decrypting overlaps with its consumer's work. */
final class Prefetch extends InputStream {
    private static final int BLOCK_BYTES = 1 << 20;

    private static final Executor THREADS = Executors.newCachedThreadPool(new DefaultThreadFactory("decrypt", true));

    private final InputStream in;

    /** Most objects end within the first block, which is read directly. */
    private long directBytes;

    private final Queue<byte[]> arrays = new ArrayDeque<>();

    private ByteBuffer block = ByteBuffer.allocate(0);
    private @Nullable CompletableFuture<ByteBuffer> next;

    Prefetch(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (directBytes < BLOCK_BYTES) {
            int count = in.read(bytes, offset, length);
            directBytes += Math.max(0, count);
            return count;
        }
        if (!block.hasRemaining() && length > 0 && !advance()) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(bytes, offset, count);
        return count;
    }

    /** Returns false at the end. */
    private boolean advance() throws IOException {
        if (next == null) {
            next = fill(spare());
        }

        try {
            block = next.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            }
            throw e;
        }
        if (block.hasRemaining()) {
            next = fill(spare());
        }
        return block.hasRemaining();
    }

    /** Two arrays take turns. */
    private byte[] spare() {
        byte[] array = arrays.size() < 2 ? new byte[BLOCK_BYTES] : arrays.remove();
        arrays.add(array);
        return array;
    }

    private CompletableFuture<ByteBuffer> fill(byte[] array) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return ByteBuffer.wrap(array, 0, in.readNBytes(array, 0, array.length));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                THREADS);
    }

    @Override
    public void close() throws IOException {
        if (next != null) {
            next.exceptionally(unread -> block).join();
        }
        in.close();
    }
}
