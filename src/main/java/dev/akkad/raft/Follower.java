package dev.akkad.raft;

import static dev.akkad.base.Checks.violation;
import static dev.akkad.raft.Core.NOBODY;

import dev.akkad.base.Bytes;
import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.Message.ForwardedProposal;
import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.HeartbeatResponse;
import dev.akkad.raft.Message.InstallSnapshot;
import dev.akkad.raft.Message.ReadIndexRequest;
import dev.akkad.raft.Message.ReadIndexResponse;
import dev.akkad.raft.Message.TimeoutNow;
import dev.akkad.raft.Step.ReadDropped;
import dev.akkad.raft.Step.ReadReady;
import java.util.Collections;
import java.util.List;

/** Follows the leader of its term, once known, and campaigns when the leader is silent for an election timeout. */
final class Follower extends Role {
    /** A forwarded read takes up to three round trips, and under a healthy leader each may take an election timeout. */
    static final int READ_ELECTIONS = 3;

    /** Election timeouts that a loading member waits longer than the others, so that each of them has tried before. */
    static final int LOADING_ELECTIONS = 2;

    private long leader;
    private final LogReceiver replica;
    private final ForwardedReads reads;
    private final int waitTicks;
    private int elapsedTicks;
    // Elapsed ticks during which the local disk stalled.
    private int slowTicks;

    /** @param leader the leader of this term, 0 = not known yet */
    Follower(Core core, long leader) {
        super(core);
        this.leader = leader;
        this.replica = new LogReceiver(core);
        this.reads = new ForwardedReads(READ_ELECTIONS * core.settings.electionTicks());
        int drawnTicks = core.drawElectionWaitTicks();
        this.waitTicks = leader == NOBODY ? core.suspicion.limitWait(drawnTicks) : drawnTicks;
    }

    @Override
    RoleName name() {
        return RoleName.FOLLOWER;
    }

    @Override
    long leader() {
        return leader;
    }

    @Override
    boolean knowsLiveLeader() {
        return leader != NOBODY && elapsedTicks < core.settings.electionTicks() && !core.suspicion.isConfirmed();
    }

    @Override
    void onTick() {
        reads.expire(core.ticks()).forEach(this::drop);
        elapsedTicks++;
        slowTicks += core.durability.isSlow() ? 1 : 0;
        if (elapsedTicks < waitTicks) {
            return;
        }
        if (core.mayCampaign() && ticksUntilCampaign() <= 0) {
            core.campaign(false);
        } else if (leader != NOBODY) {
            forgetLeader();
        }
    }

    /** Ticks since the leader was last heard, if one is known. */
    int silentTicks() {
        return elapsedTicks;
    }

    private long ticksUntilCampaign() {
        // A member whose disk stalls cannot win, because its own vote would queue behind the pending writes.
        int left = waitTicks - (elapsedTicks - slowTicks);
        if (!core.isLoading() || core.membership().voters().size() == 1) {
            return left;
        }
        // Not by this role's timer: without pre-vote, each term of a candidate that cannot win would restart the wait.
        return Math.max(left, waitTicks + LOADING_ELECTIONS * core.settings.electionTicks() - core.leaderlessTicks());
    }

    /** The election timer goes on: a campaign that is put off by a tick must not wait for another timeout. */
    private void forgetLeader() {
        leader = NOBODY;
        reads.drain().forEach(this::drop);
    }

    @Override
    int ticksUntilDue() {
        if (elapsedTicks < waitTicks) {
            return waitTicks - elapsedTicks;
        }
        boolean isCounting = core.mayCampaign() && !core.durability.isSlow();
        return isCounting ? (int) ticksUntilCampaign() : core.settings.heartbeatTicks();
    }

    @Override
    void onAdvanceElection(int ticks) {
        if (leader == NOBODY) {
            elapsedTicks += ticks;
        }
    }

    @Override
    void onExit() {
        reads.drain().forEach(this::drop);
    }

    @Override
    void onPersisted() {
        replica.commitAnnounced();
    }

    @Override
    void onVoteGranted(long candidate) {
        resetElectionTimer();
    }

    @Override
    void onAppendRequest(AppendRequest request) {
        onLeaderContact(request.from()).replica.onAppendRequest(request);
    }

    @Override
    void onInstallSnapshot(InstallSnapshot snapshot) {
        onLeaderContact(snapshot.from()).replica.onInstallSnapshot(snapshot);
    }

    @Override
    void onHeartbeat(Heartbeat heartbeat) {
        onLeaderContact(heartbeat.from()).replica.onHeartbeat(heartbeat);
        answer(heartbeat, heartbeat.round());
    }

    @Override
    void onTimeoutNow(TimeoutNow request) {
        if (core.isLoading()) {
            answer(request, 0); // so that the leader chooses another at once
        } else if (core.membership().isVoter(core.id())) {
            core.campaign(true);
        }
    }

    private void answer(Message fromLeader, long round) {
        core.out.send(new HeartbeatResponse(
                core.term(), core.id(), fromLeader.from(), round, core.isLoading(), core.durability.index()));
    }

    @Override
    void onPropose(List<Bytes> payloads) {
        if (leader == NOBODY) {
            super.onPropose(payloads);
        } else {
            forward(Collections.nCopies(payloads.size(), Entry.Kind.COMMAND), payloads);
        }
    }

    @Override
    void onProposeChange(ConfigChange change) {
        if (leader == NOBODY) {
            super.onProposeChange(change);
        } else {
            forward(List.of(Entry.Kind.CONFIG), List.of(change.encode()));
        }
    }

    @Override
    void onReadIndex(long context) {
        if (leader == NOBODY) {
            super.onReadIndex(context);
        } else {
            reads.add(context, core.ticks());
            core.out.send(new ReadIndexRequest(core.term(), core.id(), leader, context, true));
        }
    }

    @Override
    void onReadIndexResponse(ReadIndexResponse response) {
        if (response.from() == leader && reads.remove(response.context())) {
            long index = Math.max(response.index(), response.announced());
            core.out.read(new ReadReady(response.context(), index, response.index()));
        }
    }

    /** Handles contact from the leader. Returns this follower, or its replacement if the leader was not known yet. */
    private Follower onLeaderContact(long from) {
        if (leader == NOBODY) {
            Follower follower = new Follower(core, from);
            core.become(follower);
            core.expectLeader();
            return follower;
        }
        if (leader != from) {
            throw violation("term %d has two leaders, %x and %x", core.term(), leader, from);
        }
        resetElectionTimer();
        return this;
    }

    private void resetElectionTimer() {
        elapsedTicks = 0;
        slowTicks = 0;
        core.expectLeader();
    }

    private void forward(List<Entry.Kind> kinds, List<Bytes> payloads) {
        core.out.send(new ForwardedProposal(core.term(), core.id(), leader, kinds, payloads));
    }

    private void drop(long context) {
        core.out.signal(new ReadDropped(context));
    }
}
