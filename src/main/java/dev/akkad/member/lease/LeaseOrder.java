package dev.akkad.member.lease;

import dev.akkad.machine.lease.LeaseClock;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.peer.codec.PeerMessage.LeaseOrderRequest;
import dev.akkad.member.peer.codec.PeerMessage.LeaseOrderResponse;
import dev.akkad.member.runtime.protocol.LeaseCommand.ListByExpiry;
import java.util.List;

/**
 * Lists leases by expiry, which only the leader knows; a follower asks it. The order is only displayed, so leadership
 * is not confirmed and a lost request is not repeated.
 */
final class LeaseOrder {
    private static final int PAGE_MAX = 1000;

    private final LeaseManager.Shared shared;
    private final LeaseMessages messages;

    LeaseOrder(LeaseManager.Shared shared, LeaseMessages messages) {
        this.shared = shared;
        this.messages = messages;
    }

    void list(ListByExpiry query, LeaseClock clock) {
        LeaseOrderRequest request = new LeaseOrderRequest(query.id(), query.skip(), query.limit());
        long leader = shared.raftState().view().leader();
        if (leader != 0 && leader != shared.env().settings().memberId()) {
            messages.send(leader, request);
        } else {
            onResponse(page(request, clock));
        }
    }

    void onRequest(long from, LeaseOrderRequest request, LeaseClock clock) {
        messages.send(from, page(request, clock));
    }

    void onResponse(LeaseOrderResponse response) {
        if (shared.leaseWork().asked.get(response.correlation()) instanceof ListByExpiry query) {
            Outcome outcome = response.leads()
                    ? new Outcome.Done(
                            new Response.LeaseLeases(shared.machineState().revision(), response.ids()))
                    : new Outcome.Refused(EtcdError.NO_LEADER);
            shared.inFlight().pending.complete(query.id(), outcome);
        }
    }

    private static LeaseOrderResponse page(LeaseOrderRequest request, LeaseClock clock) {
        if (!clock.isPromoted()) {

            return new LeaseOrderResponse(request.correlation(), false, List.of());
        }
        long skip = Math.max(0, request.skip());
        List<Long> ids = clock.byExpiry(skip + Math.min(request.limit(), PAGE_MAX)).stream()
                .skip(skip)
                .toList();
        return new LeaseOrderResponse(request.correlation(), true, ids);
    }
}
