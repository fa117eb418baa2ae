package dev.akkad.member.runtime.protocol;

import dev.akkad.machine.LeaseChange;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.peer.codec.PeerMessage;
import java.util.List;

/** Messages to {@code LeaseManager}. */
public sealed interface LeaseCommand {

    /** All leases, after the state machine was opened or reopened, or its standby state has changed. */
    record Facts(List<Lease> leases, StandbyState standby) implements LeaseCommand {}

    /** Changes to leases, in order. */
    record Changed(List<LeaseChange> changes) implements LeaseCommand {}

    /** @param established whether an entry of this term is applied here, if this member leads */
    record LeadershipChanged(long term, boolean leads, boolean established) implements LeaseCommand {}

    /**
     * A client's keep-alive; answered through {@code PendingRequests} under {@code id}.
     *
     * @param revision this member's revision when the request arrived; at a later one the lease may be gone
     * @param askerTerm the term in which a follower has forwarded it, or 0
     */
    record KeepAlive(long id, Principal caller, long leaseId, long revision, long askerTerm) implements LeaseCommand {
        public KeepAlive(long id, Principal caller, long leaseId, long revision) {
            this(id, caller, leaseId, revision, 0);
        }
    }

    record TimeToLive(long id, Principal caller, long leaseId, boolean keys) implements LeaseCommand {}

    /** All leases known here, soonest to expire first. */
    record ListLeases(long id) implements LeaseCommand {}

    /** A page of the leader's leases, soonest to expire first. */
    record ListByExpiry(long id, long skip, int limit) implements LeaseCommand {}

    /** A lease message of a peer. */
    record FromPeer(long from, PeerMessage message) implements LeaseCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends LeaseCommand {}
}
