package dev.akkad.it.cluster;

/** Where a member of akkad runs. etcd is always a process. */
public enum Form {
    /** The real server on threads of the test's JVM, at a tenth of the cost of a process. */
    THIS_JVM,
    PROCESS
}
