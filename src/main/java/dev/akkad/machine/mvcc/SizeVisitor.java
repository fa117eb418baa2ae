package dev.akkad.machine.mvcc;

/** Receives the stored puts of a range with their sizes, by key and then by revision. */
@FunctionalInterface
public interface SizeVisitor {
    /**
     * @param bytes of the whole record, perhaps {@linkplain Keyspace#asKept as the index keeps it}
     * @param isLive false for a put that was overwritten or deleted
     */
    void visit(KeyVersion put, int bytes, boolean isLive);
}
