package dev.akkad.member.lease;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Privilege;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand.KeepAlive;
import dev.akkad.member.runtime.protocol.LeaseCommand.TimeToLive;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Names the client of a keep-alive or a TimeToLive to the leader, and authorizes it there: the member that took the
 * call may not have applied the latest change of users and roles.
 */
final class LeaseCallers {
    /** In place of the forwarding member's id: the client called this member. */
    static final long LOCAL = 0;

    private LeaseCallers() {}

    static PeerMessage forwarded(LeaseCommand command, long term) {
        if (command instanceof KeepAlive call) {
            return new PeerMessage.KeepAliveRequest(call.id(), call.leaseId(), call.caller(), term);
        }
        TimeToLive call = (TimeToLive) command;
        return new PeerMessage.TimeToLiveRequest(call.id(), call.leaseId(), call.keys(), call.caller(), term);
    }

    /**
     * Why the caller is refused, or null. Without a machine the leader has no leases either, and answers nothing.
     *
     * @param from the forwarding member, or {@link #LOCAL}
     */
    static @Nullable EtcdError refusal(@Nullable Machine machine, long from, LeaseCommand command) {
        if (machine == null || !machine.accounts().isEnabled()) {
            return null;
        }
        if (machine.isReleased()) {
            return EtcdError.TIMEOUT;
        }

        if (command instanceof KeepAlive call) {
            return machine.keepAliveRefusal(caller(machine, from, call.caller()), call.leaseId());
        }
        TimeToLive call = (TimeToLive) command;
        Principal caller = caller(machine, from, call.caller());
        EtcdError unnamed = machine.refusal(caller, Privilege.AUTHENTICATED);
        return unnamed != null
                ? unnamed
                : machine.hearRefusal(caller, call.keys() ? machine.leaseKeys(call.leaseId()) : List.of());
    }

    private static Principal caller(Machine machine, long from, Principal named) {
        return (from == LOCAL ? named : machine.forwardedBy(from, named))
                .at(machine.accounts().revision());
    }
}
