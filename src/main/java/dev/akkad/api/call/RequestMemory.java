package dev.akkad.api.call;

import dev.akkad.base.SizeLimits;

/**
 * Accounts for large requests from their arrival until their calls end. Each is copied several times on its way to the
 * store, so a few at once could exhaust the heap. Requests within the default {@code --max-request-bytes} are not
 * counted. Thread-safe.
 */
public final class RequestMemory {
    /** One for the process, as the heap is. */
    public static final RequestMemory OF_HEAP = new RequestMemory(
            SizeLimits.ofHeap(Runtime.getRuntime().maxMemory()).requestsBytesMax());

    private final long bytesMax;
    private long heldBytes;

    RequestMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** A request that is alone always fits: its own limit is checked elsewhere. */
    private synchronized boolean resize(long from, long to) {
        boolean fits = to <= from || heldBytes == from || heldBytes - from + to <= bytesMax;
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
            if (requestBytes <= Math.max(bytes, SizeLimits.ENTRY_BYTES_MIN)) {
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
