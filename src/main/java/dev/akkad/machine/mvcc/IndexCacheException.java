package dev.akkad.machine.mvcc;

/** The {@link IndexCache} cannot be used or written. That costs time at a start, and nothing else. */
public final class IndexCacheException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public IndexCacheException(String message) {
        super(message);
    }

    public IndexCacheException(Exception cause) {
        super(cause);
    }
}
