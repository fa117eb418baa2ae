package dev.akkad.tools.follow;

import com.google.protobuf.MessageLite;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/**
 * Stands in for the standby state that etcd lacks, on a thread of its own. It renews all leases, because an expiry
 * would make a revision. And it admits one writing command at a time, by the {@link LockRule}.
 */
final class EtcdLeases implements AutoCloseable {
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
    private final RandomGenerator random = new SecureRandom();
    private final Worker worker;
    /** The lease by which this command holds or seeks the lock; 0 = none. */
    private long claim;

    private volatile Deadline lockedUntil = Deadline.after(Duration.ZERO);
    private volatile long lockedSinceNanos;

    EtcdLeases(Cluster target, Lag source, boolean cutsOver, Task task) {
        this.target = target.copy();
        this.source = source;
        this.cutsOver = cutsOver;
        this.worker = new Worker(task, INTERVAL, this::tick);
    }

    static List<Long> withoutLocks(List<Long> leases) {
        return leases.stream().filter(id -> !LockRule.isReserved(id)).toList();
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
        if (cutsOver) {
            request(member, all);
        }
        LockRule.Step step = LockRule.next(all, claim, cutsOver);
        if (step == LockRule.Step.CLAIM && source.wasRecentlyInCharge()) {
            claim = LockRule.newClaim(random); // first, because a call that fails may have taken effect
            grant(claim);
            step = LockRule.next(target.currentMember().leases(), claim, cutsOver);
        }
        switch (step) {
            case WAIT, CLAIM -> {}
            case RENEW -> renew(member, !lockedUntil.isOver());
            case HOLD -> renew(member, true);
            case WITHDRAW -> withdraw();
        }
    }

    private void request(Source member, List<Long> all) throws RpcException, InterruptedException {
        if (all.contains(LockRule.REQUEST)) {
            member.renew(List.of(LockRule.REQUEST));
        } else {
            grant(LockRule.REQUEST);
        }
    }

    private void renew(Source member, boolean holds) throws RpcException, InterruptedException {
        Deadline validity = Deadline.after(VALIDITY);
        if (member.renew(List.of(claim)).containsValue(0L)) {
            withdraw();
        } else if (holds) {
            if (lockedUntil.isOver()) {
                lockedSinceNanos = System.nanoTime();
                acquisitions.incrementAndGet();
            }
            lockedUntil = validity;
        }
    }

    private void renewDue(Source member, List<Long> leases) throws RpcException, InterruptedException {
        renewals.keySet().retainAll(new HashSet<>(leases));
        renewals.values().removeIf(Deadline::isOver);
        member.renew(leases.stream().filter(id -> !renewals.containsKey(id)).toList())
                .forEach((id, ttl) ->
                        renewals.put(id, Deadline.after(Duration.ofSeconds(ttl).dividedBy(5))));
    }

    private void grant(long lease) throws RpcException, InterruptedException {
        call(LeaseCalls.GRANT, LeaseGrantRequest.newBuilder().setID(lease).setTTL(TTL_SECONDS), EtcdError.LEASE_EXISTS);
    }

    private void revoke(long lease) throws RpcException, InterruptedException {
        call(LeaseCalls.REVOKE, LeaseRevokeRequest.newBuilder().setID(lease), EtcdError.LEASE_NOT_FOUND);
    }

    private <A extends MessageLite> void call(Rpc<A> rpc, MessageLite.Builder request, EtcdError ifDone)
            throws RpcException, InterruptedException {
        try {
            target.call(rpc, request);
        } catch (RpcException e) {
            if (!e.text().equals(ifDone.text())) {
                throw e;
            }
        }
    }

    /** No new write begins, but the claim stays until the one under way has ended. */
    private void withdraw() throws RpcException, InterruptedException {
        lockedUntil = Deadline.after(Duration.ZERO);
        if (claim != 0 && writing.tryLock(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            try {
                revoke(claim);
                claim = 0;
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
            withdraw();
            if (cutsOver) {
                revoke(LockRule.REQUEST);
            }
        } catch (RpcException e) {
            // The lock expires.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            target.close();
        }
    }
}
