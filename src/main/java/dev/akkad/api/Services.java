package dev.akkad.api;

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
import dev.akkad.api.service.VerdictCalls;
import dev.akkad.api.service.WatchCall;
import java.util.Map;

/** The handler of each method; any other method returns UNIMPLEMENTED. */
public final class Services {
    private Services() {}

    public static MethodTable table(Metrics metrics) {
        return new MethodTable(
                metrics,
                Map.ofEntries(
                        // A learner serves serializable ranges only; KvCalls.range checks that.
                        unaryOnAny("etcdserverpb.KV/Range", KvCalls::range),
                        Map.entry("etcdserverpb.KV/RangeStream", new ServerStream(RangeStreamCall::open)),
                        unary("etcdserverpb.KV/Put", KvCalls::put),
                        unary("etcdserverpb.KV/DeleteRange", KvCalls::deleteRange),
                        unary("etcdserverpb.KV/Txn", KvCalls::txn),
                        unary("etcdserverpb.KV/Compact", KvCalls::compact),
                        Map.entry("etcdserverpb.Watch/Watch", new Bidi(WatchCall::new)),
                        unary("etcdserverpb.Lease/LeaseGrant", LeaseCalls::grant),
                        unary("etcdserverpb.Lease/LeaseRevoke", LeaseCalls::revoke),
                        Map.entry("etcdserverpb.Lease/LeaseKeepAlive", new Bidi(KeepAliveStream::new)),
                        unary("etcdserverpb.Lease/LeaseTimeToLive", LeaseCalls::timeToLive),
                        unary("etcdserverpb.Lease/LeaseLeases", LeaseCalls::leases),
                        unary("etcdserverpb.Cluster/MemberAdd", ClusterCalls::memberAdd),
                        unary("etcdserverpb.Cluster/MemberRemove", ClusterCalls::memberRemove),
                        unary("etcdserverpb.Cluster/MemberUpdate", ClusterCalls::memberUpdate),
                        unary("etcdserverpb.Cluster/MemberList", ClusterCalls::memberList),
                        unary("etcdserverpb.Cluster/MemberPromote", ClusterCalls::memberPromote),
                        unaryOnAny("etcdserverpb.Maintenance/Status", MaintenanceCalls::status),
                        unary("etcdserverpb.Maintenance/Alarm", MaintenanceCalls::alarm),
                        unary("etcdserverpb.Maintenance/Defragment", MaintenanceCalls::defragment),
                        unary("etcdserverpb.Maintenance/Hash", MaintenanceCalls::hash),
                        unary("etcdserverpb.Maintenance/HashKV", MaintenanceCalls::hashKv),
                        unary("etcdserverpb.Maintenance/MoveLeader", MaintenanceCalls::moveLeader),
                        unary("etcdserverpb.Maintenance/Downgrade", DowngradeCalls::downgrade),
                        unary("etcdserverpb.Auth/AuthEnable", AuthCalls::enable),
                        unary("etcdserverpb.Auth/AuthDisable", AuthCalls::disable),
                        unary("etcdserverpb.Auth/AuthStatus", AuthCalls::status),
                        unary("etcdserverpb.Auth/Authenticate", AuthCalls::authenticate),
                        unary("etcdserverpb.Auth/UserAdd", AuthCalls::userAdd),
                        unary("etcdserverpb.Auth/UserGet", AuthCalls::userGet),
                        unary("etcdserverpb.Auth/UserList", AuthCalls::userList),
                        unary("etcdserverpb.Auth/UserDelete", AuthCalls::userDelete),
                        unary("etcdserverpb.Auth/UserChangePassword", AuthCalls::userChangePassword),
                        unary("etcdserverpb.Auth/UserGrantRole", AuthCalls::userGrantRole),
                        unary("etcdserverpb.Auth/UserRevokeRole", AuthCalls::userRevokeRole),
                        unary("etcdserverpb.Auth/RoleAdd", AuthCalls::roleAdd),
                        unary("etcdserverpb.Auth/RoleGet", AuthCalls::roleGet),
                        unary("etcdserverpb.Auth/RoleList", AuthCalls::roleList),
                        unary("etcdserverpb.Auth/RoleDelete", AuthCalls::roleDelete),
                        unary("etcdserverpb.Auth/RoleGrantPermission", AuthCalls::roleGrantPermission),
                        unary("etcdserverpb.Auth/RoleRevokePermission", AuthCalls::roleRevokePermission),
                        Map.entry(
                                "etcdserverpb.Maintenance/Snapshot",
                                new ServerStream(SnapshotCall::open, Learners.SERVE)),
                        unary("v3lockpb.Lock/Lock", LockCalls::lock),
                        unary("v3lockpb.Lock/Unlock", LockCalls::unlock),
                        unary("v3electionpb.Election/Campaign", ElectionCalls::campaign),
                        unary("v3electionpb.Election/Proclaim", ElectionCalls::proclaim),
                        unary("v3electionpb.Election/Leader", ElectionCalls::leader),
                        Map.entry("v3electionpb.Election/Observe", new ServerStream(ObserveCall::open)),
                        unary("v3electionpb.Election/Resign", ElectionCalls::resign),
                        unaryOnAny("clientspb.Clients/Top", ClientCalls::top),
                        unaryOnAny("clientspb.Clients/Audit", ClientCalls::audit),
                        unaryOnAny("standbypb.Standby/Status", StandbyCalls::status),
                        unary("standbypb.Standby/Change", StandbyCalls::change),
                        unaryOnAny("verdictpb.Verdict/Get", VerdictCalls::get),
                        unary("verdictpb.Verdict/ReportBackup", VerdictCalls::reportBackup),
                        unaryOnAny("autopilotpb.Autopilot/Status", AutopilotCalls::status),
                        unary("autopilotpb.Autopilot/Pause", AutopilotCalls::pause),
                        unaryOnAny("autopilotpb.Autopilot/HandOver", AutopilotCalls::handOver),
                        unary("grpc.health.v1.Health/Check", HealthCalls::check),
                        unary("grpc.health.v1.Health/List", (call, message) -> HealthCalls.list(call)),
                        Map.entry("grpc.health.v1.Health/Watch", new ServerStream(HealthCalls::watch))));
    }

    private static Map.Entry<String, GrpcMethod.Handler> unary(String name, UnaryHandler handler) {
        return Map.entry(name, new Unary(handler, Learners.REFUSE));
    }

    /** Learners serve it too. */
    private static Map.Entry<String, GrpcMethod.Handler> unaryOnAny(String name, UnaryHandler handler) {
        return Map.entry(name, new Unary(handler, Learners.SERVE));
    }
}
