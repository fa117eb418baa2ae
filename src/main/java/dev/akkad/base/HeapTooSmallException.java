package dev.akkad.base;

/** A store was not opened, because its data would exhaust the heap. */
public final class HeapTooSmallException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final long leastBytes;

    /**
     * @param leastBytes what they certainly take
     * @param dataBytes an estimate, which errs upwards
     */
    public HeapTooSmallException(long leastBytes, long dataBytes) {
        super("the heap is too small for the data, which take about " + ByteCounts.text(dataBytes)
                + " of it; start with " + HeapBudget.advisedOption(dataBytes) + " in AKKAD_JAVA_OPTS");
        this.leastBytes = leastBytes;
    }

    public long leastBytes() {
        return leastBytes;
    }
}
