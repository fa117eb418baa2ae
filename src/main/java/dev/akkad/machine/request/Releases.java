package dev.akkad.machine.request;

/** The writes that give something up. They are the way out of most shortages, so they are refused last. */
public final class Releases {
    private Releases() {}

    /** Whether it is a delete, a revocation, or a transaction that may release a lock. */
    public static boolean isRelease(Request request) {
        return request instanceof Request.DeleteRange || mayReleaseLock(request);
    }

    /** Clients do not repeat these, and a lock would stay held for as long as its lease is kept alive. */
    public static boolean mayReleaseLock(Request request) {
        if (request instanceof Request.Txn txn) {
            return txn.compares().size() == 1
                    && txn.failure().isEmpty()
                    && txn.success().size() == 1
                    && mayReleaseLock(txn.success().get(0));
        }
        return request instanceof Request.LeaseRevoke
                || (request instanceof Request.DeleteRange delete
                        && delete.range().isSingle());
    }
}
