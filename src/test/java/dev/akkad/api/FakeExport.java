package dev.akkad.api;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

/** A snapshot stream whose pieces the test supplies. */
public final class FakeExport implements SnapshotStream {
    final SnapshotStreamListener listener;
    public final AtomicInteger asked = new AtomicInteger();
    public final CountDownLatch closed = new CountDownLatch(1);
    private final ExecutorService thread;
    private volatile Bytes whole = Bytes.EMPTY;
    private volatile int pieceBytes;
    private int sent;

    FakeExport(SnapshotStreamListener listener, ExecutorService thread) {
        this.listener = listener;
        this.thread = thread;
    }

    /** Answers each request for a piece with the given number of bytes of {@code copy}. */
    public void serve(Bytes copy, int bytesAtOnce, String version) {
        whole = copy;
        pieceBytes = bytesAtOnce;
        thread.execute(() -> listener.onOpened(copy.length(), version));
    }

    public void fail(EtcdError error) {
        thread.execute(() -> listener.onFailed(error));
    }

    @Override
    public void next() {
        asked.incrementAndGet();
        thread.execute(() -> {
            int length = Math.min(pieceBytes, whole.length() - sent);
            byte[] piece = java.util.Arrays.copyOfRange(whole.unsafeArray(), sent, sent + length);
            sent += length;
            listener.onPiece(Bytes.wrap(piece));
        });
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
