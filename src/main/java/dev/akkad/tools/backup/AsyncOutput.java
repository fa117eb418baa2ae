package dev.akkad.tools.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Buffers a stream, and writes it to each target on a thread of its own. Flush it before closing. */
final class AsyncOutput extends OutputStream {
    /** Enough that the slowest target stays busy while the other threads wait for a processor. */
    private static final int QUEUED_BYTES = 16 << 20;

    private record Target(OutputStream out, ExecutorService thread) {
        Future<ByteBuffer> write(ByteBuffer full) {
            return thread.submit(() -> {
                out.write(full.array(), full.arrayOffset(), full.position());
                return full;
            });
        }
    }

    private record Pending(ByteBuffer buffer, List<Future<ByteBuffer>> writes) {}

    private final List<Target> targets;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private ByteBuffer filling;

    /** @param writeBytes the length of each write, except at a flush */
    AsyncOutput(int writeBytes, OutputStream... outs) {
        this.filling = ByteBuffer.allocate(writeBytes);
        this.targets = Stream.of(outs)
                .map(out -> new Target(out, Executors.newSingleThreadExecutor()))
                .toList();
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
        pending.add(new Pending(
                filling, targets.stream().map(target -> target.write(filling)).toList()));
        int writeBytes = filling.capacity();
        filling = pending.size() < QUEUED_BYTES / writeBytes ? ByteBuffer.allocate(writeBytes) : awaitOldest();
    }

    private ByteBuffer awaitOldest() throws IOException {
        Pending oldest = pending.remove();
        for (Future<ByteBuffer> write : oldest.writes()) {
            await(write);
        }
        return oldest.buffer().clear();
    }

    @Override
    public void flush() throws IOException {
        swap();
        while (!pending.isEmpty()) {
            awaitOldest();
        }
        for (Target target : targets) {
            target.out().flush();
        }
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
        targets.forEach(target -> target.thread().shutdownNow());
    }
}
