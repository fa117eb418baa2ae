package dev.akkad.tools.cutover;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Response.AlarmMember;
import dev.akkad.machine.request.Response.Standby;
import dev.akkad.machine.request.StandbyState.Mode;
import java.util.List;

/**
 * What {@link CutOverProtocol} needs of a cluster. Reads are linearizable; a call that throws may still take effect.
 *
 * @param <X> the failure of a call
 */
public interface Party<X extends Exception> {
    long id();

    /** False for etcd, and for releases of akkad that predate standbys. */
    boolean hasStandbyState();

    /** Without a standby state the mode is always SERVING. */
    Standby status() throws X, Refusal, InterruptedException;

    /** At least as current as the last {@link #status}. */
    Lineage lineage() throws X, Refusal, InterruptedException;

    /** Compare-and-set. A cluster whose release lacks ABORTING becomes a STANDBY instead. */
    Standby transition(Standby from, Mode to, long stateId, long peer) throws X, InterruptedException;

    /** Returns when every member has applied the transitions so far. */
    void awaitMembers() throws X, Refusal, InterruptedException;

    List<AlarmMember> alarms() throws X, InterruptedException;

    void setAlarm(AlarmMember alarm, boolean isActive) throws X, InterruptedException;
}
