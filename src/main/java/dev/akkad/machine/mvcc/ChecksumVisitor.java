package dev.akkad.machine.mvcc;

/** Receives all that the hashes need of a stored revision, as numbers: each compaction may visit millions. */
@FunctionalInterface
public interface ChecksumVisitor {
    /** @param checksum as in {@link RevisionHead}, and so is the length */
    void visit(long main, long sub, boolean tombstone, int checksum, int length);

    default void visit(RevisionHead head) {
        visit(head.revision().main(), head.revision().sub(), head.tombstone(), head.checksum(), head.length());
    }
}
