package dev.akkad.machine.mvcc;

/** Like a {@link SizeVisitor}, for a caller that needs no key. It spares a start several objects for each. */
@FunctionalInterface
public interface SizeCounter {
    void count(int keyBytes, int recordBytes, boolean isLive);
}
