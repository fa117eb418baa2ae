package dev.akkad.member.lease;

import static dev.akkad.member.lease.LeaseCallers.LOCAL;

import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.consensus.state.RaftState;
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
        long leader = raftState.view().leader();
        if (leader != 0 && leader != self) {
            messages.send(leader, LeaseCallers.forwarded(command));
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
            if (response.leads() && unanswered.remove(response.correlation()) instanceof KeepAlive keepAlive) {
                replies.keepAlive(LOCAL, keepAlive, response.ttlSeconds());
            }
        } else if (message instanceof PeerMessage.TimeToLiveResponse response
                && response.leads()
                && unanswered.remove(response.correlation()) instanceof TimeToLive query) {
            replies.timeToLive(LOCAL, query, response.ttlSeconds(), response.grantedTtlSeconds(), response.keys());
        }
    }
}
