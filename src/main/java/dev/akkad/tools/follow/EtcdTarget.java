package dev.akkad.tools.follow;

import com.google.protobuf.MessageLite;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleDeleteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A newly restored etcd, written through its ordinary calls, one for each revision. */
final class EtcdTarget implements Target {
    private static final int WINDOW_MAX = 128;

    private final Cluster cluster;
    private final EtcdLeases keeper;
    private final Workspace workspace;
    /** The source's TTL of the leases that were copied under the current lock. */
    private final Map<Long, Long> copied = new HashMap<>();

    /** Leases that the source has granted again with a longer TTL. etcd cannot change that while they have keys. */
    private final Set<Long> tooShort = new HashSet<>();

    private int window = 1;
    private long lock;
    private volatile @Nullable Accounts accounts;

    EtcdTarget(Cluster cluster, EtcdLeases keeper, Workspace workspace) {
        this.cluster = cluster.copy();
        this.keeper = keeper;
        this.workspace = workspace;
    }

    @Override
    public void claim() throws BusyException, InterruptedException {
        keeper.enter().close();
    }

    @Override
    public void limitTo(Deadline deadline) {
        cluster.limitTo(deadline);
    }

    @Override
    public int opsMax() {
        return EtcdTransactions.OPS_MAX;
    }

    @Override
    public synchronized long replay(Map<Long, Long> leases, List<Step> steps, List<Long> endedLeases)
            throws RpcException, BusyException, Failure, InterruptedException {
        if (lock != keeper.acquisitions()) {
            lock = keeper.acquisitions();
            copied.clear();
        }
        long revision = cluster.revision();
        for (Map.Entry<Long, Long> lease : leases.entrySet()) {
            copyLease(lease.getKey(), lease.getValue());
        }
        if (!steps.isEmpty() && steps.get(0).revision() != revision + 1) {
            throw new BusyException(); // somebody else has written; the next start checks what
        }
        int done = 0;
        while (done < steps.size()) {
            done += replaySome(steps.subList(done, steps.size()));
        }
        for (long lease : endedLeases) {
            if (describe(lease).getKeysCount() == 0) {
                revoke(lease);
            }
        }
        return revision + done;
    }

    /**
     * Sends a window of revisions without waiting. etcd may reorder calls; then the rest of the window has no effect.
     *
     * @return how many took effect, at least one
     */
    @SuppressWarnings("try") // the permit only has to be held
    private int replaySome(List<Step> steps) throws RpcException, BusyException, Failure, InterruptedException {
        List<TxnRequest> requests = steps.stream()
                .limit(window)
                .map(EtcdTransactions::inOrder)
                .takeWhile(Optional::isPresent)
                .map(Optional::get)
                .toList();
        int done = 0;
        if (requests.size() > 1) {
            try (EtcdLeases.Permit unused = keeper.enter()) {
                for (TxnResponse response : cluster.pipeline(requests)) {
                    if (response.getSucceeded()) {
                        requireRevision(steps.get(done++), response.getHeader().getRevision());
                    }
                }
            } catch (RpcException e) {
                copied.clear();
                throw e;
            }
        }
        if (done == 0) {
            requireRevision(steps.get(done++), replay(steps.get(0)));
        }
        window = Math.min(WINDOW_MAX, done < requests.size() ? window / 2 + done : window + done);
        return done;
    }

    private static void requireRevision(Step step, long revision) throws Failure {
        if (revision != step.revision()) {
            throw Target.diverged("revision " + step.revision() + " was replayed as " + revision);
        }
    }

    private long replay(Step step) throws RpcException, BusyException, InterruptedException {
        if (step.request().getRevokedLease() != 0) {
            return revoke(step.request().getRevokedLease());
        }
        return write(KvCalls.TXN, EtcdTransactions.of(step)).getHeader().getRevision();
    }

    private void copyLease(long id, long ttl) throws RpcException, BusyException, InterruptedException {
        Long known = copied.get(id);
        if (known != null && (known == ttl || ttl == 0)) {
            return;
        }
        LeaseTimeToLiveResponse own = describe(id);
        long granted = own.getGrantedTTL();
        if (granted > 0 && ttl > 0 && granted != ttl && own.getKeysCount() == 0) {
            revoke(id);
            granted = 0;
        }
        if (granted == 0) {
            long seconds = ttl > 0 ? ttl : StandbyRequest.Replay.UNKNOWN_TTL_SECONDS;
            write(LeaseCalls.GRANT, LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds));
        } else if (granted < ttl) {
            tooShort.add(id);
            return;
        }
        copied.put(id, ttl);
    }

    private LeaseTimeToLiveResponse describe(long lease) throws RpcException, InterruptedException {
        return cluster.call(
                LeaseCalls.TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true));
    }

    private long revoke(long lease) throws RpcException, BusyException, InterruptedException {
        copied.remove(lease);
        tooShort.remove(lease);
        return write(LeaseCalls.REVOKE, LeaseRevokeRequest.newBuilder().setID(lease))
                .getHeader()
                .getRevision();
    }

    @Override
    public synchronized void compact(long revision) throws RpcException, BusyException, InterruptedException {
        try {
            write(KvCalls.COMPACT, CompactionRequest.newBuilder().setRevision(revision));
        } catch (RpcException e) {
            if (!e.isCompacted()) {
                throw e;
            }
        }
    }

    /** etcd counts its own auth revision, so only a comparison of the records tells, unless there never were any. */
    @Override
    public synchronized boolean hasAccounts(AuthStatusResponse source) throws RpcException, InterruptedException {
        Accounts last = accounts;
        return last == null
                ? Math.max(source.getAuthRevision(), authRevision()) <= Accounts.FIRST_REVISION
                : last.revision() == source.getAuthRevision() && last.isEnabled() == source.getEnabled();
    }

    @Override
    public void copyAccounts(Accounts source) throws RpcException, IOException, Failure, InterruptedException {
        if (!source.tenants().isEmpty()) {
            workspace.log("warning: etcd has no tenants, so their limits will not hold there; their users are copied");
        }
        Accounts own;
        try (Cluster reader = cluster.copy()) {
            own = SnapshotAccounts.of(reader.currentMember(), workspace);
        }
        for (AccountChanges.Call call : AccountChanges.between(own, source)) {
            write(call.rpc(), call.request());
        }
        // Below the source's auth revision, etcd would accept JWTs that the source has outdated.
        for (long revision = authRevision(); revision < source.revision(); revision += 2) {
            String role = "akkad-follow-" + UUID.randomUUID();
            write(AuthCalls.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(role));
            write(AuthCalls.ROLE_DELETE, AuthRoleDeleteRequest.newBuilder().setRole(role));
        }
        accounts = source;
    }

    private synchronized long authRevision() throws RpcException, InterruptedException {
        return cluster.call(AuthCalls.STATUS, AuthStatusRequest.newBuilder()).getAuthRevision();
    }

    @Override
    public synchronized void restartLeases() throws RpcException, BusyException, Failure, InterruptedException {
        claim();
        if (!tooShort.isEmpty()) {
            throw Target.diverged("lease %x has a shorter TTL there"
                    .formatted(tooShort.iterator().next()));
        }
        Source member = cluster.currentMember();
        if (member.renew(EtcdLeases.withoutLocks(member.leases())).containsValue(0L)) {
            throw Failure.error("a lease has expired at the target");
        }
    }

    @SuppressWarnings("try") // the permit only has to be held
    private synchronized <A extends MessageLite> A write(Rpc<A> rpc, MessageLite.Builder request)
            throws RpcException, BusyException, InterruptedException {
        try (EtcdLeases.Permit unused = keeper.enter()) {
            return cluster.callOnce(rpc, request);
        } catch (RpcException e) {
            copied.clear();
            throw e;
        }
    }

    @Override
    public void close() {
        keeper.close();
        cluster.close();
    }
}
