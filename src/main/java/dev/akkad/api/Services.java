package dev.akkad.api;

import static dev.akkad.api.call.CallPolicy.ADMINISTRATION;
import static dev.akkad.api.call.CallPolicy.CAMPAIGN;
import static dev.akkad.api.call.CallPolicy.COMPACT;
import static dev.akkad.api.call.CallPolicy.DELETE;
import static dev.akkad.api.call.CallPolicy.KEEP_ALIVE;
import static dev.akkad.api.call.CallPolicy.LEADER;
import static dev.akkad.api.call.CallPolicy.LEASE_GRANT;
import static dev.akkad.api.call.CallPolicy.LEASE_READ;
import static dev.akkad.api.call.CallPolicy.LOCK;
import static dev.akkad.api.call.CallPolicy.LOGIN;
import static dev.akkad.api.call.CallPolicy.OBSERVE;
import static dev.akkad.api.call.CallPolicy.PROCLAIM;
import static dev.akkad.api.call.CallPolicy.PUT;
import static dev.akkad.api.call.CallPolicy.RANGE;
import static dev.akkad.api.call.CallPolicy.RELEASE;
import static dev.akkad.api.call.CallPolicy.TXN;
import static dev.akkad.api.call.CallPolicy.WATCH;

import dev.akkad.api.call.CallPolicy;
import dev.akkad.api.call.GrpcMethod;
import dev.akkad.api.call.GrpcMethod.Bidi;
import dev.akkad.api.call.GrpcMethod.Learners;
import dev.akkad.api.call.GrpcMethod.ServerStream;
import dev.akkad.api.call.GrpcMethod.Unary;
import dev.akkad.api.call.GrpcMethod.UnaryHandler;
import dev.akkad.api.call.MethodTable;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.service.AuthCalls;
import dev.akkad.api.service.AutopilotCalls;
import dev.akkad.api.service.ClientCalls;
import dev.akkad.api.service.ClusterCalls;
import dev.akkad.api.service.DowngradeCalls;
import dev.akkad.api.service.ElectionCalls;
import dev.akkad.api.service.HealthCalls;
import dev.akkad.api.service.KeepAliveStream;
import dev.akkad.api.service.KvCalls;
import dev.akkad.api.service.LeaseCalls;
import dev.akkad.api.service.LockCalls;
import dev.akkad.api.service.MaintenanceCalls;
import dev.akkad.api.service.ObserveCall;
import dev.akkad.api.service.RangeStreamCall;
import dev.akkad.api.service.SnapshotCall;
import dev.akkad.api.service.StandbyCalls;
import dev.akkad.api.service.TenantCalls;
import dev.akkad.api.service.UsageCalls;
import dev.akkad.api.service.VerdictCalls;
import dev.akkad.api.service.WatchCall;
import java.util.HashMap;
import java.util.Map;

/** The policy and the handler of each method; any other method returns UNIMPLEMENTED. */
public final class Services {
    private Services() {}

    public static MethodTable table(Metrics metrics) {
        Map<String, MethodTable.Declared> all = new HashMap<>(ofEtcd());
        all.putAll(beyondEtcd());
        return new MethodTable(metrics, all);
    }

    private static Map<String, MethodTable.Declared> ofEtcd() {
        return Map.ofEntries(

                // A learner serves serializable ranges only; KvCalls.range checks that.
                unaryOnAny("etcdserverpb.KV/Range", RANGE, KvCalls::range),
                method("etcdserverpb.KV/RangeStream", RANGE, new ServerStream(RangeStreamCall::open)),
                unary("etcdserverpb.KV/Put", PUT, KvCalls::put),
                unary("etcdserverpb.KV/DeleteRange", DELETE, KvCalls::deleteRange),
                unary("etcdserverpb.KV/Txn", TXN, KvCalls::txn),
                unary("etcdserverpb.KV/Compact", COMPACT, KvCalls::compact),
                method("etcdserverpb.Watch/Watch", WATCH, new Bidi(WatchCall::new)),
                unary("etcdserverpb.Lease/LeaseGrant", LEASE_GRANT, LeaseCalls::grant),
                unary("etcdserverpb.Lease/LeaseRevoke", RELEASE, LeaseCalls::revoke),
                method("etcdserverpb.Lease/LeaseKeepAlive", KEEP_ALIVE, new Bidi(KeepAliveStream::new)),
                unary("etcdserverpb.Lease/LeaseTimeToLive", LEASE_READ, LeaseCalls::timeToLive),
                unary("etcdserverpb.Lease/LeaseLeases", LEASE_READ, LeaseCalls::leases),
                unary("etcdserverpb.Cluster/MemberAdd", ADMINISTRATION, ClusterCalls::memberAdd),
                unary("etcdserverpb.Cluster/MemberRemove", ADMINISTRATION, ClusterCalls::memberRemove),
                unary("etcdserverpb.Cluster/MemberUpdate", ADMINISTRATION, ClusterCalls::memberUpdate),
                unary("etcdserverpb.Cluster/MemberList", ADMINISTRATION, ClusterCalls::memberList),
                unary("etcdserverpb.Cluster/MemberPromote", ADMINISTRATION, ClusterCalls::memberPromote),
                unaryOnAny("etcdserverpb.Maintenance/Status", ADMINISTRATION, MaintenanceCalls::status),
                unary("etcdserverpb.Maintenance/Alarm", ADMINISTRATION, MaintenanceCalls::alarm),
                unary("etcdserverpb.Maintenance/Defragment", ADMINISTRATION, MaintenanceCalls::defragment),
                unary("etcdserverpb.Maintenance/Hash", ADMINISTRATION, MaintenanceCalls::hash),
                unary("etcdserverpb.Maintenance/HashKV", ADMINISTRATION, MaintenanceCalls::hashKv),
                unary("etcdserverpb.Maintenance/MoveLeader", ADMINISTRATION, MaintenanceCalls::moveLeader),
                unary("etcdserverpb.Maintenance/Downgrade", ADMINISTRATION, DowngradeCalls::downgrade),
                unary("etcdserverpb.Auth/AuthEnable", ADMINISTRATION, AuthCalls::enable),
                unary("etcdserverpb.Auth/AuthDisable", ADMINISTRATION, AuthCalls::disable),
                unary("etcdserverpb.Auth/AuthStatus", ADMINISTRATION, AuthCalls::status),
                unary("etcdserverpb.Auth/Authenticate", LOGIN, AuthCalls::authenticate),
                unary("etcdserverpb.Auth/UserAdd", ADMINISTRATION, AuthCalls::userAdd),
                unary("etcdserverpb.Auth/UserGet", ADMINISTRATION, AuthCalls::userGet),
                unary("etcdserverpb.Auth/UserList", ADMINISTRATION, AuthCalls::userList),
                unary("etcdserverpb.Auth/UserDelete", ADMINISTRATION, AuthCalls::userDelete),
                unary("etcdserverpb.Auth/UserChangePassword", ADMINISTRATION, AuthCalls::userChangePassword),
                unary("etcdserverpb.Auth/UserGrantRole", ADMINISTRATION, AuthCalls::userGrantRole),
                unary("etcdserverpb.Auth/UserRevokeRole", ADMINISTRATION, AuthCalls::userRevokeRole),
                unary("etcdserverpb.Auth/RoleAdd", ADMINISTRATION, AuthCalls::roleAdd),
                unary("etcdserverpb.Auth/RoleGet", ADMINISTRATION, AuthCalls::roleGet),
                unary("etcdserverpb.Auth/RoleList", ADMINISTRATION, AuthCalls::roleList),
                unary("etcdserverpb.Auth/RoleDelete", ADMINISTRATION, AuthCalls::roleDelete),
                unary("etcdserverpb.Auth/RoleGrantPermission", ADMINISTRATION, AuthCalls::roleGrantPermission),
                unary("etcdserverpb.Auth/RoleRevokePermission", ADMINISTRATION, AuthCalls::roleRevokePermission),
                method(
                        "etcdserverpb.Maintenance/Snapshot",
                        ADMINISTRATION,
                        new ServerStream(SnapshotCall::open, Learners.SERVE)),
                unary("v3lockpb.Lock/Lock", LOCK, LockCalls::lock),
                unary("v3lockpb.Lock/Unlock", RELEASE, LockCalls::unlock),
                unary("v3electionpb.Election/Campaign", CAMPAIGN, ElectionCalls::campaign),
                unary("v3electionpb.Election/Proclaim", PROCLAIM, ElectionCalls::proclaim),
                unary("v3electionpb.Election/Leader", LEADER, ElectionCalls::leader),
                method("v3electionpb.Election/Observe", OBSERVE, new ServerStream(ObserveCall::open)),
                unary("v3electionpb.Election/Resign", RELEASE, ElectionCalls::resign));
    }

    private static Map<String, MethodTable.Declared> beyondEtcd() {
        return Map.ofEntries(
                unaryOnAny("clientspb.Clients/Top", ADMINISTRATION, ClientCalls::top),
                unaryOnAny("clientspb.Clients/Audit", ADMINISTRATION, ClientCalls::audit),
                unary("tenantpb.Tenants/Change", ADMINISTRATION, TenantCalls::change),
                unary("tenantpb.Tenants/List", ADMINISTRATION, TenantCalls::list),
                unaryOnAny("tenantpb.Usage/Prefixes", ADMINISTRATION, UsageCalls::prefixes),
                unary("tenantpb.Usage/LeaseOwners", ADMINISTRATION, UsageCalls::leaseOwners),
                unaryOnAny("standbypb.Standby/Status", ADMINISTRATION, StandbyCalls::status),
                unary("standbypb.Standby/Change", ADMINISTRATION, StandbyCalls::change),
                unaryOnAny("verdictpb.Verdict/Get", ADMINISTRATION, VerdictCalls::get),
                unary("verdictpb.Verdict/ReportBackup", ADMINISTRATION, VerdictCalls::reportBackup),
                unaryOnAny("autopilotpb.Autopilot/Status", ADMINISTRATION, AutopilotCalls::status),
                unary("autopilotpb.Autopilot/Pause", ADMINISTRATION, AutopilotCalls::pause),
                unaryOnAny("autopilotpb.Autopilot/HandOver", ADMINISTRATION, AutopilotCalls::handOver),
                unary("grpc.health.v1.Health/Check", ADMINISTRATION, HealthCalls::check),
                unary("grpc.health.v1.Health/List", ADMINISTRATION, (call, message) -> HealthCalls.list(call)),
                method("grpc.health.v1.Health/Watch", CallPolicy.HEALTH_WATCH, new ServerStream(HealthCalls::watch)));
    }

    private static Map.Entry<String, MethodTable.Declared> unary(String name, CallPolicy policy, UnaryHandler handler) {
        return method(name, policy, new Unary(handler, Learners.REFUSE));
    }

    /** Learners serve it too. */
    private static Map.Entry<String, MethodTable.Declared> unaryOnAny(
            String name, CallPolicy policy, UnaryHandler handler) {
        return method(name, policy, new Unary(handler, Learners.SERVE));
    }

    private static Map.Entry<String, MethodTable.Declared> method(
            String name, CallPolicy policy, GrpcMethod.Handler handler) {
        return Map.entry(name, new MethodTable.Declared(policy, handler));
    }
}
