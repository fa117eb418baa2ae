package dev.akkad.raft;

import static dev.akkad.raft.Core.NOBODY;

import dev.akkad.raft.Message.PreVoteRequest;
import dev.akkad.raft.Message.PreVoteResponse;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a leader whose process has exited, without waiting for the election timeout.
 *
 * <pre>
 * none ── Input.Suspect ──► suspected ──── a missed heartbeat ────► confirmed: votes, and holds early pre-votes
 *   ▲                           │                                       │
 *   └───────────────────────────┴───────────────────────────────────────┘
 *     a message from the suspect, a new leader, an ordinary campaign, or an election timeout
 * </pre>
 *
 * <p>This is no role: the member goes on following its leader, and its election timer runs on. Only a majority of
 * confirmed suspicions starts a term, so a false alarm changes nothing. A suspicion outlasts that term, so that a split
 * vote is repeated early too.
 */
final class Suspicion {
    /** A wait is lengthened by fewer random ticks than this. */
    private static final int JITTER_TICKS = 2;

    /** The time that an election gets before another early pre-vote competes with it. */
    private static final int ELECTION_HEARTBEATS = 2;

    private final Core core;
    private final RandomGenerator random;
    private long suspect = NOBODY;
    /** When the suspect was last heard. */
    private long heardTick;
    /** When the election timer fires that ran at the start of the suspicion. */
    private long timeoutTick;

    private int ticksUntilAttempt;
    /** The grants for the early pre-vote that is under way, if any. */
    private @Nullable Tally tally;

    Suspicion(Core core, RandomGenerator random) {
        this.core = core;
        this.random = random;
    }

    private boolean isActive() {
        return suspect != NOBODY;
    }

    /** A live leader that has only lost its connections dials again, and sends its next heartbeat on time. */
    boolean isConfirmed() {
        return isActive() && core.ticks() - heardTick >= confirmationTicks();
    }

    /** One more, because the first tick may follow the last message at once. */
    private int confirmationTicks() {
        return core.settings.heartbeatTicks() + 1;
    }

    int ticksUntilDue() {
        return isActive() ? ticksUntilAttempt : Integer.MAX_VALUE;
    }

    /** Limits the wait of a new role, so that an early election which fails does not postpone the ordinary one. */
    int limitWait(int ticks) {
        return isActive() ? (int) Math.max(1, Math.min(ticks, timeoutTick - core.ticks())) : ticks;
    }

    void onReport(Input.Suspect report) {
        if (!report.isSuspected()) {
            onAlive(report.member());
        } else if (!isActive() && core.role() instanceof Follower follower && follower.leader() == report.member()) {
            suspect = report.member();
            heardTick = core.ticks() - follower.silentTicks();
            timeoutTick = core.ticks() + follower.ticksUntilDue();
            attemptAfter(Math.max(0, confirmationTicks() - follower.silentTicks()));
            core.out.signal(new Step.LeaderSuspected(suspect, core.term()));
        }
    }

    void onAlive(long member) {
        if (member == suspect) {
            end();
        }
    }

    void end() {
        suspect = NOBODY;
        tally = null;
    }

    void onTick() {
        if (!isActive()) {
            return;
        }
        if (core.ticks() - heardTick >= core.settings.electionTicks()) {
            end();
        } else if (canWin() && --ticksUntilAttempt <= 0) {
            attempt();
        }
    }

    /** As with the ordinary timer, a member that loads its store or waits for its disk leaves the lead to others. */
    private boolean canWin() {
        return core.mayCampaign() && !core.isLoading() && !core.durability.isSlow();
    }

    /** Always a pre-vote, even where they are turned off: a term would depose a leader that the others still hear. */
    private void attempt() {
        attemptAfter(1);
        tally = new Tally(core.membership());
        for (long to : core.electorate()) {
            core.out.send(
                    new PreVoteRequest(core.term() + 1, core.id(), to, core.log.lastIndex(), core.log.lastTerm()));
        }
        count(core.id());
    }

    /** The extra tick lets voters whose ticks come later confirm their suspicion first. */
    private void attemptAfter(int ticks) {
        ticksUntilAttempt = ticks + 1 + random.nextInt(JITTER_TICKS);
    }

    /** A voter that has just started grants any pre-vote, but knows nothing about the leader. */
    void onGrant(PreVoteResponse grant) {
        if (grant.suspects()) {
            count(grant.from());
        }
    }

    private void count(long voter) {
        if (tally == null) {
            return;
        }
        tally.record(voter, true);
        if (tally.isWon()) {
            core.become(new Candidate(core, false));
        }
    }

    /** Two members that grant each other's pre-votes would split the vote, so the one with the higher id gives up. */
    void onGrantedTo(long candidate) {
        if (candidate < core.id()) {
            tally = null;
        }
        awaitElection();
    }

    void onNewRole(Role role) {
        if (role.leader() != NOBODY) {
            end();
        }
        tally = null;
        awaitElection();
    }

    private void awaitElection() {
        if (isActive()) {
            attemptAfter(ELECTION_HEARTBEATS * core.settings.heartbeatTicks());
        }
    }
}
