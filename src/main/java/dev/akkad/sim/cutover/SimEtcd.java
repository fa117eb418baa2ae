package dev.akkad.sim.cutover;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Response.AlarmMember;
import dev.akkad.machine.request.Response.Standby;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.tools.cutover.Party;
import java.util.ArrayList;
import java.util.List;

/** As much of etcd as a cut-over sees: puts, each of a new key and with the next revision, and alarms. */
final class SimEtcd implements Party<RuntimeException> {
    private final Runnable travel;
    private final List<String> keys = new ArrayList<>();
    private final List<AlarmMember> alarms = new ArrayList<>();

    /** @param travel lets time pass during a call */
    SimEtcd(Runnable travel) {
        this.travel = travel;
    }

    /** Returns whether it is acknowledged. */
    boolean put(String key) {
        return takesWrites() && keys.add(key);
    }

    boolean takesWrites() {
        return alarms.isEmpty();
    }

    /** {@code etcdctl alarm disarm} */
    void disarm() {
        alarms.clear();
    }

    /** Those of revision 2 and later. */
    List<String> keys() {
        return List.copyOf(keys);
    }

    @Override
    public long id() {
        return 0xE7CD;
    }

    @Override
    public boolean hasStandbyState() {
        return false;
    }

    @Override
    public Standby status() {
        travel.run();
        return new Standby(Keyspace.EMPTY_REVISION + keys.size(), StandbyState.INITIAL);
    }

    @Override
    public Standby transition(Standby from, Mode to, long stateId, long peer) {
        throw new UnsupportedOperationException("etcd has no standby state");
    }

    @Override
    public Lineage lineage() {
        return Lineage.UNKNOWN;
    }

    @Override
    public void awaitMembers() {}

    @Override
    public List<AlarmMember> alarms() {
        travel.run();
        return List.copyOf(alarms);
    }

    @Override
    public void setAlarm(AlarmMember alarm, boolean isActive) {
        travel.run();
        alarms.remove(alarm);
        if (isActive) {
            alarms.add(alarm);
        }
    }
}
