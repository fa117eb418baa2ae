package dev.akkad.tools.follow;

import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.ByteStrings;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.StandbyMessages;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.standbypb.ReplayBatch;
import dev.akkad.machine.wire.pb.standbypb.StandbyChange;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.machine.wire.pb.tenantpb.TenantListRequest;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import dev.akkad.tools.client.Rpcs.StandbyCalls;
import dev.akkad.tools.client.Rpcs.TenantCalls;
import dev.akkad.tools.parser.Failure;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** A standby. Any number of replicators may write to it, until a cut-over holds it. */
final class AkkadTarget implements Target {
    private final Cluster cluster;
    private final OptionalLong attempt;
    private long stateId;

    /** @param attempt the state id under which this command would hold the target */
    AkkadTarget(Cluster cluster, OptionalLong attempt) {
        this.cluster = cluster.copy();
        this.attempt = attempt;
    }

    @Override
    public synchronized void claim() throws RpcException, BusyException, Failure, InterruptedException {
        StandbyStatus status = cluster.status();
        if (status.getMode() != StandbyMode.STANDBY && !attempt.equals(OptionalLong.of(status.getStateId()))) {
            throw new BusyException();
        }
        stateId = status.getStateId();
    }

    @Override
    public void follow(Lineage source) throws RpcException, BusyException, Failure, InterruptedException {
        try {
            change(StandbyChange.newBuilder().setSource(ByteStrings.of(source.encode())));
        } catch (RpcException e) {
            if (e.code() != GrpcCode.INVALID_ARGUMENT) { // from a release without the record
                throw e;
            }
        }
    }

    @Override
    public void limitTo(Deadline deadline) {
        cluster.limitTo(deadline);
    }

    @Override
    public int opsMax() {
        return 4096;
    }

    @Override
    public long replay(Map<Long, Long> leases, List<Step> steps, List<Long> endedLeases)
            throws RpcException, BusyException, Failure, InterruptedException {
        ReplayBatch.Builder batch = ReplayBatch.newBuilder()
                .setFirstRevision(steps.isEmpty() ? 0 : steps.get(0).revision())
                .addAllEndedLeases(endedLeases);
        leases.forEach((id, ttl) -> batch.addLeasesBuilder().setID(id).setTTL(ttl));
        steps.forEach(step -> batch.addRevisions(step.request()));
        return change(StandbyChange.newBuilder().setReplay(batch));
    }

    @Override
    public void compact(long revision) throws RpcException, BusyException, Failure, InterruptedException {
        change(StandbyChange.newBuilder().setCompactRevision(revision));
    }

    @Override
    public synchronized boolean hasAccounts(AuthStatusResponse source) throws RpcException, InterruptedException {
        AuthStatusResponse own = cluster.call(AuthCalls.STATUS, AuthStatusRequest.newBuilder());
        return own.getEnabled() == source.getEnabled() && own.getAuthRevision() == source.getAuthRevision();
    }

    @Override
    public void copyAccounts(Accounts source) throws RpcException, BusyException, Failure, InterruptedException {
        if (!source.tenants().isEmpty()) {
            requireTenants();
        }
        change(StandbyChange.newBuilder().setAccounts(StandbyMessages.of(source)));
    }

    /** A release without tenants would take the users and roles, and drop the tenants in silence. */
    private synchronized void requireTenants() throws RpcException, Failure, InterruptedException {
        try {
            cluster.call(TenantCalls.LIST, TenantListRequest.newBuilder());
        } catch (RpcException e) {
            if (e.code() == GrpcCode.UNIMPLEMENTED) {
                throw Failure.error("the source has tenants, and the target's release has none: upgrade the target");
            }
            throw e;
        }
    }

    /** The transition to SERVING does that. */
    @Override
    public void restartLeases() {}

    private synchronized long change(StandbyChange.Builder change)
            throws RpcException, BusyException, Failure, InterruptedException {
        while (true) {
            try {
                return cluster.call(
                                StandbyCalls.CHANGE,
                                change.setClusterId(cluster.id()).setStateId(stateId))
                        .getHeader()
                        .getRevision();
            } catch (RpcException e) {
                if (!e.text().equals(EtcdError.STANDBY_CHANGED.text())) {
                    throw e;
                }
                claim();
            }
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
