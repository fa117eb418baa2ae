package dev.akkad.machine.mvcc;

/** The changes of one main revision from {@code first} to {@code last}, both included. */
public record RevisionPart(Revision first, Revision last) {
    /** The smallest part that includes both. */
    RevisionPart with(RevisionPart other) {
        return new RevisionPart(
                first.compareTo(other.first) <= 0 ? first : other.first,
                last.compareTo(other.last) >= 0 ? last : other.last);
    }
}
