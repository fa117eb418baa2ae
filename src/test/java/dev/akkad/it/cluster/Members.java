package dev.akkad.it.cluster;

/** A cluster as load, watchers and checkers see it, whether its members are processes or live in this JVM. */
interface Members {
    int size();

    boolean isAlive(int index);

    String name(int index);

    /** The name of the member's current incarnation; a new one after each start. */
    String incarnation(int index);

    /** An endpoint for this member only. */
    Endpoint endpoint(int index);
}
