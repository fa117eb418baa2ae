package dev.akkad.member.client.calls;

import dev.akkad.machine.Applied;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Request;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.membership.autopilot.Autopilot;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.system.RequestIds;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Tells the audit log of the changes that no client has asked for. */
public record OwnChanges(MemberEnvironment env, RaftState raftState, MachineState machineState) {
    /** Sets the one listener for the cluster's own entries that this member proposed or applies as the leader. */
    public void onClusterChange(BiConsumer<Request, Applied> listener) {
        machineState.onClusterEntry((command, applied) -> {
            if (raftState.leads() || RequestIds.isOf(env.settings().memberId(), command.requestId())) {
                listener.accept(command.request(), applied);
            }
        });
    }

    /** The same for the changes of membership that no client has asked for. */
    public void onOwnMemberChange(Consumer<MemberChange> listener) {
        machineState.onMemberChange((change, requestId) -> {
            boolean isProposer =
                    requestId == 0 || RequestIds.isOf(env.settings().memberId(), requestId);
            if ((isProposer || raftState.leads())
                    && (requestId == 0
                            || Autopilot.hasAskedFor(change, RequestIds.isOf(change.memberId(), requestId)))) {
                listener.accept(change);
            }
        });
    }
}
