package dev.akkad.ctl.follow;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.wire.pb.etcdserverpb.AlarmMember;
import dev.akkad.wire.pb.standbypb.StandbyMode;
import dev.akkad.wire.pb.standbypb.StandbyStatus;
import java.util.List;

/** What {@link Handover} needs of a cluster. Reads are linearizable; a call that throws may still take effect. */
interface Party {
    long id();

    /** False for etcd, and for releases of akkad that predate standbys. */
    boolean hasStandbyState();

    /** Without a standby state the mode is always SERVING. */
    StandbyStatus status() throws RpcException, Failure, InterruptedException;

    /** Compare-and-set. */
    StandbyStatus transition(StandbyStatus from, StandbyMode to, long stateId, long peer)
            throws RpcException, InterruptedException;

    /** Returns when every member has applied the transitions so far. */
    void awaitMembers() throws RpcException, Failure, InterruptedException;

    List<AlarmMember> alarms() throws RpcException, InterruptedException;

    void setAlarm(AlarmMember alarm, boolean isActive) throws RpcException, InterruptedException;
}
