package dev.akkad.base;

/** A store was not opened, because its data would exhaust the heap. */
public final class HeapTooSmallException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final long leastBytes;

    /**
     * @param leastBytes what they certainly take
     * @param advice continues the message
     */
    public HeapTooSmallException(long leastBytes, String advice) {
        super("the heap is too small for the data" + advice);
        this.leastBytes = leastBytes;
    }

    public long leastBytes() {
        return leastBytes;
    }
}
