package dev.akkad.base;

/** A store was not opened, because its data would exhaust the heap. */
public final class HeapTooSmallException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param dataBytes an estimate of what they would take */
    public HeapTooSmallException(long dataBytes) {
        super("the heap is too small for the data, which take about " + ByteCounts.text(dataBytes)
                + " of it; start with " + HeapBudget.advisedOption(dataBytes) + " in AKKAD_JAVA_OPTS");
    }
}
