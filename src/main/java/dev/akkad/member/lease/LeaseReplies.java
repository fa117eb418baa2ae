package dev.akkad.member.lease;

import static dev.akkad.member.lease.LeaseCallers.LOCAL;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.ResponseBudget;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand.KeepAlive;
import dev.akkad.member.runtime.protocol.LeaseCommand.TimeToLive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Answers a lease call where it came from: a {@link LeaseCallers#LOCAL} client, or the member that forwarded it. */
final class LeaseReplies {
    private final MachineState machineState;
    private final InFlight inFlight;
    private final LeaseMessages messages;

    LeaseReplies(LeaseManager.Shared shared, LeaseMessages messages) {
        this.machineState = shared.machineState();
        this.inFlight = shared.inFlight();
        this.messages = messages;
    }

    /** @param ttlSeconds 0 = no such lease */
    void keepAlive(long from, KeepAlive keepAlive, long ttlSeconds) {
        if (from == LOCAL) {
            complete(
                    keepAlive.id(), new Response.LeaseKeepAlive(keepAlive.revision(), keepAlive.leaseId(), ttlSeconds));
        } else {
            messages.send(from, new PeerMessage.KeepAliveResponse(keepAlive.id(), ttlSeconds, keepAlive.askerTerm()));
        }
    }

    /** As the leader. The keys are packed, and may take far more heap in a response. */
    void timeToLive(long from, TimeToLive query, long remaining, long granted, boolean withKeys) {
        Machine machine = machineState.machine();
        if (!withKeys || machine == null) {
            timeToLive(from, query, remaining, granted, List.of());
        } else if (machine.isReleased()) {
            refuse(from, query, EtcdError.TIMEOUT);
        } else {
            unpack(query, machine.leaseKeys(query.leaseId()))
                    .ifPresentOrElse(
                            keys -> timeToLive(from, query, remaining, granted, keys),
                            () -> refuse(from, query, EtcdError.ANSWERS_TOO_LARGE));
        }
    }

    void timeToLive(long from, TimeToLive query, long remaining, long granted, List<Bytes> keys) {
        if (from == LOCAL) {
            long revision = machineState.revision();
            complete(query.id(), new Response.LeaseTimeToLive(revision, query.leaseId(), remaining, granted, keys));
        } else {
            messages.send(from, new PeerMessage.TimeToLiveResponse(query.id(), true, remaining, granted, keys));
        }
    }

    /** Empty if there is no memory for the keys. */
    private Optional<List<Bytes>> unpack(TimeToLive query, Iterable<Bytes> packed) {
        ResponseBudget budget = inFlight.pending.budget(query.id(), null);
        try {
            List<Bytes> keys = new ArrayList<>();
            for (Bytes key : packed) {
                if (!budget.take(ResponseBudget.elementBytes(key.length()))) {
                    return Optional.empty();
                }
                keys.add(key);
            }
            return Optional.of(keys);
        } finally {
            budget.giveBack(); // The recipient reserves what it retains.
        }
    }

    void leases(LeaseCommand.ListLeases query, List<Long> ids) {
        complete(query.id(), new Response.LeaseLeases(machineState.revision(), ids));
    }

    void refuse(long from, LeaseCommand command, EtcdError refusal) {
        if (from == LOCAL) {
            inFlight.refuse(LeaseWork.idOf(command), refusal);
        } else {
            messages.send(from, new PeerMessage.LeaseCallRefused(LeaseWork.idOf(command), refusal));
        }
    }

    /** Only for a forwarding member, which then repeats the call. */
    void notLeader(long from, LeaseCommand command) {
        long id = LeaseWork.idOf(command);
        messages.send(
                from,
                command instanceof KeepAlive
                        ? PeerMessage.KeepAliveResponse.notLeader(id)
                        : PeerMessage.TimeToLiveResponse.notLeader(id));
    }

    private void complete(long id, Response response) {
        inFlight.pending.complete(id, new Outcome.Done(response));
    }
}
