package dev.akkad.member.lease;

import static dev.akkad.member.lease.LeaseCallers.LOCAL;

import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand.KeepAlive;
import dev.akkad.member.runtime.protocol.LeaseCommand.TimeToLive;
import java.util.List;
import java.util.SortedMap;

/**
 * Forwards the keep-alives and TimeToLive calls of local clients to the leader, and completes them with its responses.
 * A call stays here until it is answered or has timed out; {@link LeaseManager} repeats it at every check,
 * and when the leader changes.
 */
final class LeaseForwarder {
    private final long self;
    private final RaftState raftState;
    private final InFlight inFlight;
    private final LeaseMessages messages;
    private final LeaseReplies replies;
    private final SortedMap<Long, LeaseCommand> unanswered;

    LeaseForwarder(LeaseManager.Shared shared, LeaseMessages messages, LeaseReplies replies) {
        this.self = shared.env().settings().memberId();
        this.raftState = shared.raftState();
        this.inFlight = shared.inFlight();
        this.messages = messages;
        this.replies = replies;
        this.unanswered = shared.leaseWork().forwarded;
    }

    void forward(LeaseCommand command) {
        retryLater(command);
        RaftView view = raftState.view(); // A later term is published before any vote in it leaves this member.
        if (view.leader() != 0 && view.leader() != self) {
            messages.send(view.leader(), LeaseCallers.forwarded(command, view.term()));
        }
    }

    void retryLater(LeaseCommand command) {
        unanswered.put(LeaseWork.idOf(command), command);
    }

    boolean isIdle() {
        return unanswered.isEmpty();
    }

    /** Forgets all calls, and returns those whose clients still wait. */
    List<LeaseCommand> takeWaiting() {
        List<LeaseCommand> waiting = unanswered.values().stream()
                .filter(command -> inFlight.pending.isWaiting(LeaseWork.idOf(command)))
                .toList();
        unanswered.clear();
        return waiting;
    }

    /** A response of a member that does not lead leaves the call to be repeated. */
    void onResponse(PeerMessage message) {
        if (message instanceof PeerMessage.LeaseCallRefused refused) {
            if (unanswered.remove(refused.correlation()) != null) {
                inFlight.refuse(refused.correlation(), refused.error());
            }
        } else if (message instanceof PeerMessage.KeepAliveResponse response) {
            if (response.leads()
                    && precedesAnyElection(response)
                    && unanswered.remove(response.correlation()) instanceof KeepAlive keepAlive) {
                replies.keepAlive(LOCAL, keepAlive, response.ttlSeconds());
            }
        } else if (message instanceof PeerMessage.TimeToLiveResponse response
                && response.leads()
                && unanswered.remove(response.correlation()) instanceof TimeToLive query) {
            replies.timeToLive(LOCAL, query, response.ttlSeconds(), response.grantedTtlSeconds(), response.keys());
        }
    }

    /**
     * The leader may have taken this member's word that no successor is elected. That word holds for a renewal only if
     * it is still true afterwards: a successor counts the lease's time from its election, and the client from now.
     */
    private boolean precedesAnyElection(PeerMessage.KeepAliveResponse response) {
        return response.term() == 0 || response.term() == raftState.view().term();
    }
}
