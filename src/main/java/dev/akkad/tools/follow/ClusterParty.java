package dev.akkad.tools.follow;

import dev.akkad.machine.Fences;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Response.AlarmMember;
import dev.akkad.machine.request.Response.Standby;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.machine.wire.Requests;
import dev.akkad.machine.wire.Responses;
import dev.akkad.machine.wire.StandbyMessages;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.standbypb.StandbyChange;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.machine.wire.pb.standbypb.Transition;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.cutover.Party;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.parser.Failure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A real cluster in the {@code CutOverProtocol}.
 *
 * @param nodes all its members, for a cut-over; otherwise none
 */
record ClusterParty(Cluster cluster, List<Roster.Node> nodes) implements Party<RpcException> {
    ClusterParty(Cluster cluster) {
        this(cluster, List.of());
    }

    @Override
    public long id() {
        return cluster.id();
    }

    @Override
    public boolean hasStandbyState() {
        return cluster.hasStandbyState();
    }

    @Override
    public Standby status() throws RpcException, Refusal, InterruptedException {
        return StandbyMessages.of(statusOf(cluster));
    }

    @Override
    public Lineage lineage() throws RpcException, Refusal, InterruptedException {
        try {
            return cluster.lineage();
        } catch (Failure e) {
            throw new Refusal(e.text());
        }
    }

    private static StandbyStatus statusOf(Cluster asked) throws RpcException, Refusal, InterruptedException {
        try {
            return asked.status();
        } catch (Failure e) {
            throw new Refusal(e.text());
        }
    }

    @Override
    public Standby transition(Standby from, Mode to, long stateId, long peer)
            throws RpcException, InterruptedException {
        Transition.Builder transition = Transition.newBuilder()
                .setModeValue(to.ordinal())
                .setNextStateId(stateId)
                .setPeer(peer);
        try {
            return StandbyMessages.of(cluster.change(
                    StandbyChange.newBuilder().setStateId(from.state().id()).setTransition(transition)));
        } catch (RpcException e) {
            // A member of 0.3.0 refuses this mode until it has heard from all the others.
            if (to == Mode.ABORTING && e.text().equals(EtcdError.STANDBY_UNSUPPORTED.text())) {
                return transition(from, Mode.STANDBY, stateId, peer);
            }
            throw e;
        }
    }

    @Override
    public void awaitMembers() throws RpcException, Refusal, InterruptedException {
        Set<Long> confirmed = new HashSet<>();
        for (Roster.Node node : nodes) {
            confirmed.add(statusOf(node.client()).getHeader().getMemberId());
        }
        if (!cluster.startedMembers().stream().map(Member::getID).allMatch(confirmed::contains)) {
            throw new Refusal("a member has joined the " + cluster.role() + " during the cut-over");
        }
    }

    @Override
    public List<AlarmMember> alarms() throws RpcException, InterruptedException {
        return cluster.call(MaintenanceCalls.ALARM, AlarmRequest.newBuilder()).getAlarmsList().stream()
                .map(alarm -> new AlarmMember(alarm.getMemberID(), Requests.alarmType(alarm.getAlarm())))
                .toList();
    }

    boolean hasFence() throws RpcException, InterruptedException {
        return !Fences.among(alarms()).isEmpty();
    }

    boolean takesWrites() throws RpcException, Refusal, InterruptedException {
        return status().state().isServing() && !hasFence();
    }

    @Override
    public void setAlarm(AlarmMember alarm, boolean isActive) throws RpcException, InterruptedException {
        cluster.call(
                MaintenanceCalls.ALARM,
                AlarmRequest.newBuilder()
                        .setAction(isActive ? AlarmRequest.AlarmAction.ACTIVATE : AlarmRequest.AlarmAction.DEACTIVATE)
                        .setAlarm(Responses.alarmMember(alarm).getAlarm())
                        .setMemberID(alarm.memberId()));
    }
}
