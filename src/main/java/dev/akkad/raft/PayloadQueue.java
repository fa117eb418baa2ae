package dev.akkad.raft;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Payloads, back to back in arrays that are used again once their content is dropped. A payload in an array of its own
 * would be moved by several young collections and freed only by a full one; here it is copied once.
 */
final class PayloadQueue {
    static final int CHUNK_BYTES = 64 * 1024;

    /** A trim by the default counts drops twice as much as it keeps. */
    private static final int SPARES_PER_CHUNK = 2;

    private final List<byte[]> chunks = new ArrayList<>();
    private final List<byte[]> spares = new ArrayList<>();
    /** The position of the first chunk, a multiple of its size. */
    private long start;

    private long end;

    /** @return the payload's position */
    long add(Bytes payload) {
        long position = end;
        for (int done = 0, count; done < payload.length(); done += count, end += count) {
            int at = (int) (end % CHUNK_BYTES);
            if (at == 0) {
                chunks.add(spares.isEmpty() ? new byte[CHUNK_BYTES] : spares.remove(spares.size() - 1));
            }
            count = Math.min(payload.length() - done, CHUNK_BYTES - at);
            System.arraycopy(payload.unsafeBacking(), payload.offset() + done, chunkAt(end), at, count);
        }
        return position;
    }

    /** A copy, because the chunks will be overwritten. */
    Bytes get(long position, int length) {
        byte[] payload = new byte[length];
        for (int done = 0, count; done < length; done += count) {
            int at = (int) ((position + done) % CHUNK_BYTES);
            count = Math.min(length - done, CHUNK_BYTES - at);
            System.arraycopy(chunkAt(position + done), at, payload, done, count);
        }
        return Bytes.wrap(payload);
    }

    private byte[] chunkAt(long position) {
        return chunks.get((int) ((position - start) / CHUNK_BYTES));
    }

    void dropBefore(long position) {
        List<byte[]> dropped = chunks.subList(0, (int) ((position - start) / CHUNK_BYTES));
        start += (long) dropped.size() * CHUNK_BYTES;
        spares.addAll(dropped);
        dropped.clear();
        limitSpares((long) SPARES_PER_CHUNK * CHUNK_BYTES * chunks.size());
    }

    void limitSpares(long bytesMax) {
        while ((long) spares.size() * CHUNK_BYTES > bytesMax) {
            spares.remove(spares.size() - 1);
        }
    }

    /** The memory of all chunks, spare ones included. */
    long capacityBytes() {
        return (long) CHUNK_BYTES * (chunks.size() + spares.size());
    }
}
