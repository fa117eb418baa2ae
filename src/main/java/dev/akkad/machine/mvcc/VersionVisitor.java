package dev.akkad.machine.mvcc;

/** Receives the versions in a range, in key order. */
@FunctionalInterface
public interface VersionVisitor {
    /** @return whether to go on */
    boolean visit(KeyVersion version);
}
