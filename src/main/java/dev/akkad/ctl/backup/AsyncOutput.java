package dev.akkad.ctl.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Buffers a stream, and writes it on another thread. Flush it before closing. */
final class AsyncOutput extends OutputStream {
    private static final int BUFFER_BYTES = 1 << 20;

    private final OutputStream out;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private ByteBuffer filling = ByteBuffer.allocate(BUFFER_BYTES);
    private Future<ByteBuffer> writing = CompletableFuture.completedFuture(ByteBuffer.allocate(BUFFER_BYTES));

    AsyncOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int piece = Math.min(length - done, filling.remaining());
            done += piece;
            if (!filling.put(bytes, offset + done - piece, piece).hasRemaining()) {
                swap();
            }
        }
    }

    private void swap() throws IOException {
        ByteBuffer full = filling;
        filling = await(writing);
        writing = thread.submit(() -> {
            out.write(full.array(), full.arrayOffset(), full.position());
            return full.clear();
        });
    }

    @Override
    public void flush() throws IOException {
        swap();
        await(writing);
        out.flush();
    }

    /** Throws what the task threw. */
    static <T> T await(Future<T> task) throws IOException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
