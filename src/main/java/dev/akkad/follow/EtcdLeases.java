package dev.akkad.follow;

import dev.akkad.client.Deadline;
import dev.akkad.client.Rpc;
import dev.akkad.client.RpcException;
import dev.akkad.client.Rpcs.LeaseCalls;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.toolkit.daemon.Source;
import dev.akkad.toolkit.daemon.Task;
import dev.akkad.toolkit.parser.Failure;
import dev.akkad.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.wire.pb.etcdserverpb.LeaseRevokeResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Stands in for the standby state that etcd lacks, on a thread of its own. It renews all leases, because an expiry
 * would make a revision. And it admits one writing command at a time. The lock is a lease with a fixed id, as a key
 * would make a revision too; a cut-over asks for it with a second one.
 */
final class EtcdLeases implements AutoCloseable {
    private static final long LOCK = 0x0a44_ad00_0000_0001L;
    private static final long REQUEST = LOCK + 1;
    private static final long TTL_SECONDS = 10;
    private static final Duration VALIDITY = Duration.ofSeconds(TTL_SECONDS / 2);
    private static final Duration INTERVAL = Duration.ofMillis(300);

    /** The lock is not passed on while a permit is open. */
    interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    private final Cluster target;
    private final Lag source;
    private final boolean cutsOver;
    private final Map<Long, Deadline> renewals = new HashMap<>();
    private final ReentrantLock writing = new ReentrantLock(true);
    private final AtomicLong acquisitions = new AtomicLong();
    private final Worker worker;
    private volatile Deadline lockedUntil = Deadline.after(Duration.ZERO);
    private volatile long lockedSinceNanos;

    EtcdLeases(Cluster target, Lag source, boolean cutsOver, Task task) {
        this.target = target.copy();
        this.source = source;
        this.cutsOver = cutsOver;
        this.worker = new Worker(task, INTERVAL, this::tick);
    }

    static List<Long> withoutLocks(List<Long> leases) {
        return leases.stream().filter(id -> id != LOCK && id != REQUEST).toList();
    }

    Permit enter() throws Target.BusyException, InterruptedException {
        writing.lockInterruptibly();
        if (!mayWrite()) {
            writing.unlock();
            throw new Target.BusyException();
        }
        return writing::unlock;
    }

    /** The lock is also free after a cut-over, so the source must have served since it was taken. */
    private boolean mayWrite() {
        return !lockedUntil.isOver() && source.hasServedSince(lockedSinceNanos);
    }

    /** Others may have written whenever this number has changed. */
    long acquisitions() {
        return acquisitions.get();
    }

    private void tick() throws RpcException, Failure, InterruptedException {
        Source member = target.currentMember();
        List<Long> all = member.leases();
        // Not for long once clients may have come, or none of their locks would expire.
        if (source.wasRecentlyInCharge()) {
            renewDue(member, withoutLocks(all));
        }
        Deadline validity = Deadline.after(VALIDITY);
        boolean mustYield = all.contains(REQUEST) && !cutsOver;
        if (!lockedUntil.isOver() && mustYield) {
            unlock();
        } else if (!lockedUntil.isOver()) {
            lockedUntil = member.renew(List.of(LOCK)).containsValue(0L) ? Deadline.after(Duration.ZERO) : validity;
        } else if (!mustYield && !all.contains(LOCK) && source.wasRecentlyInCharge() && grant(LOCK)) {
            lockedSinceNanos = System.nanoTime();
            acquisitions.incrementAndGet();
            lockedUntil = validity;
        } else if (cutsOver && !all.contains(REQUEST)) {
            grant(REQUEST);
        }
        if (cutsOver && !lockedUntil.isOver() && all.contains(REQUEST)) {
            revoke(REQUEST);
        }
    }

    private void renewDue(Source member, List<Long> leases) throws RpcException, InterruptedException {
        renewals.keySet().retainAll(new HashSet<>(leases));
        renewals.values().removeIf(Deadline::isOver);
        member.renew(leases.stream().filter(id -> !renewals.containsKey(id)).toList())
                .forEach((id, ttl) ->
                        renewals.put(id, Deadline.after(Duration.ofSeconds(ttl).dividedBy(5))));
    }

    /** @return false if another command was faster */
    private boolean grant(long lease) throws RpcException, InterruptedException {
        try {
            target.call(
                    LeaseCalls.GRANT,
                    LeaseGrantRequest.newBuilder().setID(lease).setTTL(TTL_SECONDS));
            return true;
        } catch (RpcException e) {
            if (!e.text().equals(EtcdError.LEASE_EXISTS.text())) {
                throw e;
            }
            return false;
        }
    }

    private void revoke(long lease) throws RpcException, InterruptedException {
        // Not repeated: by then the id may be another command's.
        Rpc<LeaseRevokeResponse> once = new Rpc<>(LeaseCalls.REVOKE.path(), LeaseCalls.REVOKE.parser(), false);
        target.callOnce(once, LeaseRevokeRequest.newBuilder().setID(lease));
    }

    private void unlock() throws RpcException, InterruptedException {
        if (writing.tryLock(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            try {
                if (!lockedUntil.isOver()) {
                    lockedUntil = Deadline.after(Duration.ZERO);
                    revoke(LOCK);
                }
            } finally {
                writing.unlock();
            }
        }
    }

    @Override
    public void close() {
        worker.close();
        try {
            target.limitTo(Deadline.after(VALIDITY));
            unlock();
        } catch (RpcException e) {
            // The lock expires.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            target.close();
        }
    }
}
