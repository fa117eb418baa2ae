package dev.akkad.raft;

import static dev.akkad.raft.Core.NOBODY;

import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.InstallSnapshot;

/** Shared by pre-candidate and candidate: the tally, the election timer, and conceding to another leader. */
abstract sealed class Electing extends Role permits PreCandidate, Candidate {
    private final Tally tally;
    // The term that this member campaigns for.
    private final long term;
    private final int waitTicks;
    private int elapsedTicks;
    // Ticks during which the local disk stalled. They extend the timeout, because the voters' disks may be as slow.
    private int slowTicks;

    Electing(Core core) {
        super(core);
        tally = new Tally(core.membership());
        term = core.term() + 1;
        waitTicks = core.suspicion.limitWait(core.drawElectionWaitTicks());
    }

    @Override
    final long leader() {
        return NOBODY;
    }

    @Override
    final boolean knowsLiveLeader() {
        return false;
    }

    @Override
    final void onTick() {
        if (core.durability.isSlow()) {
            slowTicks = Math.min(slowTicks + 1, core.settings.slowTicksMax());
            return;
        }
        elapsedTicks++;
        if (elapsedTicks >= waitTicks + slowTicks) {
            reportLoss(new ElectionLoss.TimedOut());
            core.campaign(false);
        }
    }

    @Override
    final int ticksUntilDue() {
        return waitTicks + slowTicks - elapsedTicks;
    }

    @Override
    final void onAppendRequest(AppendRequest request) {
        concedeTo(request);
        core.role().onAppendRequest(request);
    }

    @Override
    final void onHeartbeat(Heartbeat heartbeat) {
        concedeTo(heartbeat);
        core.role().onHeartbeat(heartbeat);
    }

    @Override
    final void onInstallSnapshot(InstallSnapshot snapshot) {
        concedeTo(snapshot);
        core.role().onInstallSnapshot(snapshot);
    }

    @Override
    final void onHigherTerm(Message message, boolean isFromLeader) {
        reportLoss(
                isFromLeader
                        ? new ElectionLoss.OtherLeader(message.from(), message.term())
                        : new ElectionLoss.HigherTerm(message.from(), message.term()));
    }

    final void shortenWait(int ticks) {
        elapsedTicks += ticks;
    }

    private void concedeTo(Message fromLeader) {
        reportLoss(new ElectionLoss.OtherLeader(fromLeader.from(), fromLeader.term()));
        core.follow(fromLeader.from());
    }

    final void reportLoss(ElectionLoss reason) {
        core.out.signal(tally.lost(name() == RoleName.PRE_CANDIDATE, term, reason));
    }

    final void count(long from, boolean granted) {
        tally.record(from, granted);
        if (tally.isWon()) {
            onWon();
        } else if (tally.isLost()) {
            reportLoss(new ElectionLoss.Refused());
            core.follow(NOBODY);
        }
    }

    abstract void onWon();
}
