package dev.akkad.differ;

/**
 * Where akkad is meant to differ from its judge. Each must occur in a run; {@code docs/reference/compatibility.md}
 * lists those that concern etcd 3.7.
 */
enum Intended {
    UNSTABLE_SORT(Judge.ETCD_3_7, "Results that tie in a sort are ordered by key"),
    SORTED_STREAM(
            Judge.ETCD_3_7,
            "RangeStream with a sort target but no order answers like Range; etcd omits and repeats keys"),
    HASH_OF_CURRENT(Judge.ETCD_3_7, "HashKV at revision 0 hashes the current revision, even after a compaction at 0"),
    COMPACTED_WATCH_FORGOTTEN(
            Judge.ETCD_3_7, "Progress notifications do not wait for a watch that compaction cancelled"),
    INVALID_SORT_OPTION(Judge.ETCD_3_5, "a sort order or target outside the enum is refused, and ends etcd 3.5"),
    KEYS_ONLY_WITHOUT_LEASE(Judge.ETCD_3_5, "keys_only is answered from the index: no lease, unless sorted by value"),
    RANGE_STREAM(Judge.ETCD_3_5, "RangeStream exists; held against Range"),
    HASH_REVISION(Judge.ETCD_3_5, "HashKV names the revision it hashed"),
    STATUS_FIELDS(Judge.ETCD_3_5, "Status has storageVersion, dbSizeQuota and downgradeInfo"),
    NEGATIVE_WATCH_START(Judge.ETCD_3_5, "a watch from a negative revision is refused, not created and then cancelled"),
    NESTED_PUTS_COUNT(Judge.ETCD_3_5, "without space, a put in a nested transaction is refused like any other");

    private final Judge newest;
    private final String what;

    /** @param newest the newest judge to which it applies */
    Intended(Judge newest, String what) {
        this.newest = newest;
        this.what = what;
    }

    boolean concerns(Judge judge) {
        return judge == Judge.ETCD_3_5 || newest == judge;
    }

    /** Whether it applies to the installed judge. */
    boolean holds() {
        return concerns(Judge.present());
    }

    String what() {
        return what;
    }
}
