package dev.akkad.member.client.calls;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import java.util.function.LongFunction;

/** Hands to {@code LeaseManager} the calls that need a lease's deadline, which the state machine does not know. */
final class LeaseRequests {
    private final MemberContext member;

    LeaseRequests(MemberContext member) {
        this.member = member;
    }

    void keepAlive(Principal caller, long leaseId, Reply<Outcome> reply) {
        long revision = member.machineState().revision();
        ask(waiting(reply).renewing(), id -> new LeaseCommand.KeepAlive(id, caller, leaseId, revision));
    }

    void timeToLive(Principal caller, long leaseId, boolean keys, Reply<Outcome> reply) {
        ask(waiting(reply), id -> new LeaseCommand.TimeToLive(id, caller, leaseId, keys));
    }

    void list(Reply<Outcome> reply) {
        ask(waiting(reply), LeaseCommand.ListLeases::new);
    }

    void listByExpiry(long skip, int limit, Reply<Outcome> reply) {
        ask(waiting(reply), id -> new LeaseCommand.ListByExpiry(id, skip, limit));
    }

    private PendingRequests.Waiting waiting(Reply<Outcome> reply) {
        MemberEnvironment env = member.env();
        return new PendingRequests.Waiting(
                env.nextId(), PendingRequests.Kind.LEASE, env.clock().monotonicMillis(), reply);
    }

    private void ask(PendingRequests.Waiting waiting, LongFunction<LeaseCommand> request) {
        long id = member.inFlight().admit(waiting);
        if (id != 0) {
            member.leaseWork().ask(request.apply(id));
        }
    }
}
