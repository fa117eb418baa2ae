package dev.akkad.member.keyspace.read;

import dev.akkad.member.client.pending.PendingRead;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Routes the reads of few keys. While values come from the page cache, the first reader takes all: waking a thread
 * costs more than a read. While it waits for the disk, all readers share them, so that the disk gets several at once.
 */
final class PointReaders {
    /** A cached read takes a few microseconds, one from flash about a hundred. */
    static final long SLOW_READ_NANOS = 50_000;

    private final List<ReaderQueue> readers;
    private final AtomicInteger turn = new AtomicInteger();

    PointReaders(List<ReaderQueue> readers) {
        this.readers = List.copyOf(readers);
    }

    void read(List<PendingRead> reads) {
        if (readers.get(0).nanosPerRead() < SLOW_READ_NANOS) {
            readers.get(0).add(new ReadWork.Reads(reads));
            return;
        }
        int shares = Math.min(reads.size(), readers.size());
        for (int i = 0; i < shares; i++) {
            List<PendingRead> share = reads.subList(i * reads.size() / shares, (i + 1) * reads.size() / shares);
            readers.get(Math.floorMod(turn.getAndIncrement(), readers.size())).add(new ReadWork.Reads(share));
        }
    }
}
