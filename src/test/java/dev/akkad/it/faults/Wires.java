package dev.akkad.it.faults;

import dev.akkad.it.cluster.TestCluster;

/** The links between the members of a cluster, which can be cut in one or both directions. */
interface Wires extends AutoCloseable {
    TestCluster cluster();

    /** Messages from {@code from} no longer reach {@code to}; those in flight may not either. */
    void cut(int from, int to);

    default void cutBoth(int one, int other) {
        cut(one, other);
        cut(other, one);
    }

    /** Cuts one member off in both directions. */
    default void isolate(int member) {
        for (int other : cluster().others(member)) {
            cutBoth(member, other);
        }
    }

    /** Restores all links. */
    void heal();

    @Override
    void close();
}
