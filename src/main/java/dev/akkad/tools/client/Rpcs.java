package dev.akkad.tools.client;

import dev.akkad.machine.wire.pb.autopilotpb.AutopilotStatusResponse;
import dev.akkad.machine.wire.pb.autopilotpb.HandOverResponse;
import dev.akkad.machine.wire.pb.clientspb.AuditResponse;
import dev.akkad.machine.wire.pb.clientspb.TopResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthDisableResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthEnableResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleDeleteResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGrantPermissionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleRevokePermissionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserDeleteResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGrantRoleResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserRevokeRoleResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.DefragmentResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.DowngradeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberPromoteResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberRemoveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberUpdateResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MoveLeaderResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeStreamResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.health.HealthCheckResponse;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.machine.wire.pb.tenantpb.LeaseOwnersResponse;
import dev.akkad.machine.wire.pb.tenantpb.PrefixesResponse;
import dev.akkad.machine.wire.pb.tenantpb.TenantChanged;
import dev.akkad.machine.wire.pb.tenantpb.TenantList;
import dev.akkad.machine.wire.pb.verdictpb.BackupReportResponse;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse;
import java.util.UUID;

/**
 * The methods of etcd's API, in one class per service so that a command loads only what it needs. Which methods may be
 * retried follows etcd's Go client.
 */
public final class Rpcs {
    private Rpcs() {}

    /** {@code etcdserverpb.KV}. */
    public static final class KvCalls {
        public static final Rpc<RangeResponse> RANGE = Rpc.read("/etcdserverpb.KV/Range", RangeResponse.parser());
        public static final Rpc<PutResponse> PUT = Rpc.write("/etcdserverpb.KV/Put", PutResponse.parser());
        public static final Rpc<DeleteRangeResponse> DELETE =
                Rpc.write("/etcdserverpb.KV/DeleteRange", DeleteRangeResponse.parser());
        public static final Rpc<TxnResponse> TXN = Rpc.write("/etcdserverpb.KV/Txn", TxnResponse.parser());
        public static final Rpc<CompactionResponse> COMPACT =
                Rpc.write("/etcdserverpb.KV/Compact", CompactionResponse.parser());
        public static final Rpc<RangeStreamResponse> RANGE_STREAM =
                Rpc.read("/etcdserverpb.KV/RangeStream", RangeStreamResponse.parser());

        private KvCalls() {}
    }

    /** {@code etcdserverpb.Watch}. */
    public static final class WatchCalls {
        public static final Rpc<WatchResponse> WATCH = Rpc.read("/etcdserverpb.Watch/Watch", WatchResponse.parser());

        private WatchCalls() {}
    }

    /** {@code grpc.health.v1.Health}. */
    public static final class HealthCalls {
        public static final Rpc<HealthCheckResponse> WATCH =
                Rpc.read("/grpc.health.v1.Health/Watch", HealthCheckResponse.parser());

        public static final Rpc<HealthCheckResponse> CHECK =
                Rpc.read("/grpc.health.v1.Health/Check", HealthCheckResponse.parser());

        private HealthCalls() {}
    }

    /** {@code etcdserverpb.Lease}. */
    public static final class LeaseCalls {
        public static final Rpc<LeaseGrantResponse> GRANT =
                Rpc.read("/etcdserverpb.Lease/LeaseGrant", LeaseGrantResponse.parser());
        public static final Rpc<LeaseRevokeResponse> REVOKE =
                Rpc.read("/etcdserverpb.Lease/LeaseRevoke", LeaseRevokeResponse.parser());
        public static final Rpc<LeaseKeepAliveResponse> KEEP_ALIVE =
                Rpc.read("/etcdserverpb.Lease/LeaseKeepAlive", LeaseKeepAliveResponse.parser());
        public static final Rpc<LeaseTimeToLiveResponse> TIME_TO_LIVE =
                Rpc.read("/etcdserverpb.Lease/LeaseTimeToLive", LeaseTimeToLiveResponse.parser());
        public static final Rpc<LeaseLeasesResponse> LEASES =
                Rpc.read("/etcdserverpb.Lease/LeaseLeases", LeaseLeasesResponse.parser());

        private LeaseCalls() {}
    }

    /** {@code etcdserverpb.Cluster}. */
    public static final class ClusterCalls {
        public static final Rpc<MemberAddResponse> ADD =
                Rpc.write("/etcdserverpb.Cluster/MemberAdd", MemberAddResponse.parser());
        public static final Rpc<MemberRemoveResponse> REMOVE =
                Rpc.write("/etcdserverpb.Cluster/MemberRemove", MemberRemoveResponse.parser());
        public static final Rpc<MemberUpdateResponse> UPDATE =
                Rpc.write("/etcdserverpb.Cluster/MemberUpdate", MemberUpdateResponse.parser());
        public static final Rpc<MemberListResponse> LIST =
                Rpc.read("/etcdserverpb.Cluster/MemberList", MemberListResponse.parser());
        public static final Rpc<MemberPromoteResponse> PROMOTE =
                Rpc.write("/etcdserverpb.Cluster/MemberPromote", MemberPromoteResponse.parser());

        private ClusterCalls() {}
    }

    /** {@code etcdserverpb.Maintenance}. */
    public static final class MaintenanceCalls {
        public static final Rpc<AlarmResponse> ALARM =
                Rpc.read("/etcdserverpb.Maintenance/Alarm", AlarmResponse.parser());
        public static final Rpc<StatusResponse> STATUS =
                Rpc.read("/etcdserverpb.Maintenance/Status", StatusResponse.parser());
        public static final Rpc<DefragmentResponse> DEFRAGMENT =
                Rpc.write("/etcdserverpb.Maintenance/Defragment", DefragmentResponse.parser());
        public static final Rpc<HashKVResponse> HASH_KV =
                Rpc.read("/etcdserverpb.Maintenance/HashKV", HashKVResponse.parser());
        public static final Rpc<SnapshotResponse> SNAPSHOT =
                Rpc.read("/etcdserverpb.Maintenance/Snapshot", SnapshotResponse.parser());
        public static final Rpc<MoveLeaderResponse> MOVE_LEADER =
                Rpc.read("/etcdserverpb.Maintenance/MoveLeader", MoveLeaderResponse.parser());
        public static final Rpc<DowngradeResponse> DOWNGRADE =
                Rpc.write("/etcdserverpb.Maintenance/Downgrade", DowngradeResponse.parser());

        private MaintenanceCalls() {}
    }

    /** {@code clientspb.Clients}, which only akkad has. */
    public static final class ClientCalls {
        public static final Rpc<TopResponse> TOP = Rpc.read("/clientspb.Clients/Top", TopResponse.parser());
        public static final Rpc<AuditResponse> AUDIT = Rpc.read("/clientspb.Clients/Audit", AuditResponse.parser());

        private ClientCalls() {}
    }

    /** {@code standbypb.Standby}, which only akkad has. */
    public static final class StandbyCalls {
        public static final Rpc<StandbyStatus> STATUS = Rpc.read("/standbypb.Standby/Status", StandbyStatus.parser());
        public static final Rpc<StandbyStatus> CHANGE = Rpc.read("/standbypb.Standby/Change", StandbyStatus.parser());

        private StandbyCalls() {}

        /** Draws the id for the state that a {@link #CHANGE} leads to. It is never 0, the id of the first state. */
        public static long newStateId() {
            return UUID.randomUUID().getLeastSignificantBits();
        }
    }

    /** {@code tenantpb.Tenants} and {@code tenantpb.Usage}, which only akkad has. */
    public static final class TenantCalls {
        public static final Rpc<TenantChanged> CHANGE = Rpc.write("/tenantpb.Tenants/Change", TenantChanged.parser());
        public static final Rpc<TenantList> LIST = Rpc.read("/tenantpb.Tenants/List", TenantList.parser());
        public static final Rpc<PrefixesResponse> PREFIXES =
                Rpc.read("/tenantpb.Usage/Prefixes", PrefixesResponse.parser());
        public static final Rpc<LeaseOwnersResponse> LEASE_OWNERS =
                Rpc.read("/tenantpb.Usage/LeaseOwners", LeaseOwnersResponse.parser());

        private TenantCalls() {}
    }

    /** {@code verdictpb.Verdict}, which only akkad has. */
    public static final class VerdictCalls {
        public static final Rpc<VerdictResponse> GET = Rpc.read("/verdictpb.Verdict/Get", VerdictResponse.parser());
        public static final Rpc<BackupReportResponse> REPORT_BACKUP =
                Rpc.read("/verdictpb.Verdict/ReportBackup", BackupReportResponse.parser());

        private VerdictCalls() {}
    }

    /** {@code autopilotpb.Autopilot}, which only akkad has. */
    public static final class AutopilotCalls {
        /** Also tells the id of a cluster's history, with or without autopilot. */
        public static final Rpc<AutopilotStatusResponse> STATUS =
                Rpc.read("/autopilotpb.Autopilot/Status", AutopilotStatusResponse.parser());

        public static final Rpc<AutopilotStatusResponse> PAUSE =
                Rpc.read("/autopilotpb.Autopilot/Pause", AutopilotStatusResponse.parser());
        public static final Rpc<HandOverResponse> HAND_OVER =
                Rpc.write("/autopilotpb.Autopilot/HandOver", HandOverResponse.parser());

        private AutopilotCalls() {}
    }

    /** {@code etcdserverpb.Auth}. */
    public static final class AuthCalls {
        public static final Rpc<AuthEnableResponse> ENABLE =
                Rpc.write("/etcdserverpb.Auth/AuthEnable", AuthEnableResponse.parser());
        public static final Rpc<AuthDisableResponse> DISABLE =
                Rpc.write("/etcdserverpb.Auth/AuthDisable", AuthDisableResponse.parser());
        public static final Rpc<AuthStatusResponse> STATUS =
                Rpc.write("/etcdserverpb.Auth/AuthStatus", AuthStatusResponse.parser());
        public static final Rpc<AuthenticateResponse> AUTHENTICATE =
                Rpc.write("/etcdserverpb.Auth/Authenticate", AuthenticateResponse.parser());
        public static final Rpc<AuthUserAddResponse> USER_ADD =
                Rpc.write("/etcdserverpb.Auth/UserAdd", AuthUserAddResponse.parser());
        public static final Rpc<AuthUserGetResponse> USER_GET =
                Rpc.read("/etcdserverpb.Auth/UserGet", AuthUserGetResponse.parser());
        public static final Rpc<AuthUserListResponse> USER_LIST =
                Rpc.read("/etcdserverpb.Auth/UserList", AuthUserListResponse.parser());
        public static final Rpc<AuthUserDeleteResponse> USER_DELETE =
                Rpc.write("/etcdserverpb.Auth/UserDelete", AuthUserDeleteResponse.parser());
        public static final Rpc<AuthUserChangePasswordResponse> USER_CHANGE_PASSWORD =
                Rpc.write("/etcdserverpb.Auth/UserChangePassword", AuthUserChangePasswordResponse.parser());
        public static final Rpc<AuthUserGrantRoleResponse> USER_GRANT_ROLE =
                Rpc.write("/etcdserverpb.Auth/UserGrantRole", AuthUserGrantRoleResponse.parser());
        public static final Rpc<AuthUserRevokeRoleResponse> USER_REVOKE_ROLE =
                Rpc.write("/etcdserverpb.Auth/UserRevokeRole", AuthUserRevokeRoleResponse.parser());
        public static final Rpc<AuthRoleAddResponse> ROLE_ADD =
                Rpc.write("/etcdserverpb.Auth/RoleAdd", AuthRoleAddResponse.parser());
        public static final Rpc<AuthRoleGetResponse> ROLE_GET =
                Rpc.read("/etcdserverpb.Auth/RoleGet", AuthRoleGetResponse.parser());
        public static final Rpc<AuthRoleListResponse> ROLE_LIST =
                Rpc.read("/etcdserverpb.Auth/RoleList", AuthRoleListResponse.parser());
        public static final Rpc<AuthRoleDeleteResponse> ROLE_DELETE =
                Rpc.write("/etcdserverpb.Auth/RoleDelete", AuthRoleDeleteResponse.parser());
        public static final Rpc<AuthRoleGrantPermissionResponse> ROLE_GRANT_PERMISSION =
                Rpc.write("/etcdserverpb.Auth/RoleGrantPermission", AuthRoleGrantPermissionResponse.parser());
        public static final Rpc<AuthRoleRevokePermissionResponse> ROLE_REVOKE_PERMISSION =
                Rpc.write("/etcdserverpb.Auth/RoleRevokePermission", AuthRoleRevokePermissionResponse.parser());

        private AuthCalls() {}
    }
}
