package dev.akkad.tools.follow;

import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.standbypb.ReplayedRevision;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Writes to the cluster that follows. Every write can be repeated. Thread-safe. */
interface Target extends AutoCloseable {
    /** Another command holds the target or has changed it, so the work must begin again from its current state. */
    final class BusyException extends IOException {
        private static final long serialVersionUID = 1L;

        BusyException() {
            super("another command holds the target");
        }
    }

    /** One revision, as a request. */
    record Step(long revision, Event firstEvent, ReplayedRevision request) {}

    /** Returns if this command may write now. */
    void claim() throws RpcException, BusyException, Failure, InterruptedException;

    /** Records whom it follows, if it can. @param source with its cluster id */
    default void follow(Lineage source) throws RpcException, BusyException, Failure, InterruptedException {}

    /** See {@link Cluster#limitTo}. */
    void limitTo(Deadline deadline);

    /** Beyond this many events, a revision should be replayed with fewer operations. */
    int opsMax();

    /**
     * @param leases the TTL of each lease to grant first; 0 = it has ended at the source
     * @param steps consecutive; may be empty
     * @param endedLeases to revoke last, unless they have keys
     * @return the target's revision afterwards
     */
    long replay(Map<Long, Long> leases, List<Step> steps, List<Long> endedLeases)
            throws RpcException, BusyException, Failure, InterruptedException;

    void compact(long revision) throws RpcException, BusyException, Failure, InterruptedException;

    /** Whether the users and roles are known to be those of the source with this status. */
    boolean hasAccounts(AuthStatusResponse source) throws RpcException, InterruptedException;

    void copyAccounts(Accounts source) throws RpcException, IOException, Failure, InterruptedException;

    /** Makes sure that every lease has its full TTL from now, or from when the target serves. */
    void restartLeases() throws RpcException, BusyException, Failure, InterruptedException;

    @Override
    void close();

    /**
     * Marks a failure after which the target cannot follow. What to do depends on which cluster has the newest writes.
     */
    final class Stranded extends Exception {
        private static final long serialVersionUID = 1L;
    }

    static Failure stranded(String reason) {
        return Failure.error(reason).withCause(new Stranded());
    }

    static Failure diverged(String evidence) {
        return stranded("the target differs from the source: " + evidence);
    }
}
