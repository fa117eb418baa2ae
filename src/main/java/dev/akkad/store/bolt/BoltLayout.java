package dev.akkad.store.bolt;

/**
 * The result of the measuring pass: what the meta pages, which are written first, must contain.
 *
 * @param root page of the root bucket
 * @param pages number of pages in the file
 */
public record BoltLayout(long root, long pages) {
    /** Length of the file. */
    public long bytes() {
        return pages * BoltWriter.PAGE_BYTES;
    }
}
