package dev.akkad.member;

import dev.akkad.base.SizeLimits;
import java.util.function.LongSupplier;

/** Accounts for requests from their first bytes, because many at once could exhaust the heap. Thread-safe. */
public final class RequestMemory {
    /**
     * Those above the default {@code --max-request-bytes}, until their calls end: each is copied several times on its
     * way to the store. There is one for the process, as there is one heap.
     */
    public static final RequestMemory OF_HEAP = new RequestMemory(
            SizeLimits.ofHeap(Runtime.getRuntime().maxMemory()).requestsBytesMax());

    private final LongSupplier bytesMax;
    private final int uncountedBytes;
    private long heldBytes;

    RequestMemory(long bytesMax) {
        this(() -> bytesMax, SizeLimits.ENTRY_BYTES_MIN);
    }

    /** @param uncountedBytes a request up to this size always fits */
    RequestMemory(LongSupplier bytesMax, int uncountedBytes) {
        this.bytesMax = bytesMax;
        this.uncountedBytes = uncountedBytes;
    }

    /** A request that is alone always fits: its own limit is checked elsewhere. */
    private synchronized boolean resize(long from, long to) {
        boolean fits = to <= from || heldBytes == from || heldBytes - from + to <= bytesMax.getAsLong();
        heldBytes += fits ? to - from : -from;
        return fits;
    }

    public Loan loan() {
        return new Loan();
    }

    /** The reservation of one call; not thread-safe. */
    public final class Loan {
        private long bytes;

        private Loan() {}

        /** @return false if there is no room for a request of this size; the loan is then given back */
        public boolean growTo(long requestBytes) {
            if (requestBytes <= Math.max(bytes, uncountedBytes)) {
                return true;
            }
            boolean fits = resize(bytes, requestBytes);
            bytes = fits ? requestBytes : 0;
            return fits;
        }

        public void giveBack() {
            if (bytes != 0) {
                resize(bytes, 0);
                bytes = 0;
            }
        }
    }
}
