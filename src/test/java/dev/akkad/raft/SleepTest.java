package dev.akkad.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The core says how long its caller may sleep. */
final class SleepTest {
    private static final int ELECTION = 50;
    private static final int HEARTBEAT = 5;

    private static Raft follower(int seed) {
        RaftLog log = new RaftLog();
        log.apply(new RaftEvent.Bootstrapped(Membership.ofVoters(List.of(1L, 2L, 3L))));
        RaftSettings settings = new RaftSettings(1, ELECTION, HEARTBEAT, 1 << 20, 8, 1 << 20, true);
        return Raft.recover(settings, new SplittableRandom(seed), log, 0);
    }

    private static int ticksUntilCampaign(Raft raft, boolean sleeps) {
        int ticks = 0;
        while (raft.role() == RoleName.FOLLOWER) {
            int sleep = sleeps ? raft.ticksUntilDue() : 1;
            assertThat(sleep).isLessThanOrEqualTo(ELECTION / 2);
            Cores.tick(raft, sleep);
            ticks += sleep;
        }
        return ticks;
    }

    @Test
    void aSleepingFollowerCampaignsAtTheTickThatItDrew() {
        IntStream.range(0, 100).forEach(seed -> {
            int awake = ticksUntilCampaign(follower(seed), false);
            assertThat(ticksUntilCampaign(follower(seed), true)).isEqualTo(awake);
        });
    }

    @Test
    void aSlowSyncPutsTheCampaignOffByItsOwnLength() {
        IntStream.range(0, 100).forEach(seed -> {
            int quick = ticksUntilCampaign(afterSync(seed, 1), true);
            assertThat(ticksUntilCampaign(afterSync(seed, 4), true)).isEqualTo(quick);
        });
    }

    /** A follower that has just synced its leader's last entry. */
    private static Raft afterSync(int seed, int syncTicks) {
        Raft raft = follower(seed);
        Step append = raft.step(Cores.receive(Cores.append(1, 2, 1, 0, 0, 0, 1)));
        Cores.tick(raft, syncTicks);
        Cores.persist(raft, append);
        return raft;
    }

    @Test
    void aSleepingFollowerThatIsLoadingCampaignsTwoTimeoutsLater() {
        IntStream.range(0, 100).forEach(seed -> {
            Raft loading = follower(seed);
            loading.step(new Input.Loading(true));
            assertThat(ticksUntilCampaign(loading, true))
                    .isEqualTo(ticksUntilCampaign(follower(seed), true) + 2 * ELECTION);
        });
    }

    @Test
    void aLeaderSleepsUntilItsNextHeartbeat() {
        Raft raft = follower(1);
        raft.step(Input.Campaign.INSTANCE);
        Cores.persist(raft, raft.step(Cores.receive(new Message.PreVoteResponse(1, 2, 1, true))));
        Cores.persist(raft, raft.step(Cores.receive(new Message.VoteResponse(1, 2, 1, true))));
        Cores.tick(raft, 2);

        assertThat(raft.ticksUntilDue()).isEqualTo(HEARTBEAT - 2);
        assertThat(Cores.tick(raft, HEARTBEAT - 2).messages()).hasSize(2).allMatch(Message.Heartbeat.class::isInstance);
    }

    @Test
    void anAdvanceShortensTheWaitOnlyWithoutALeader() {
        Raft leaderless = follower(1);
        Raft led = follower(1);
        Cores.persist(led, led.step(Cores.receive(new Message.Heartbeat(1, 2, 1, 0, 0))));

        leaderless.step(new Input.AdvanceElection(40));
        led.step(new Input.AdvanceElection(ELECTION));

        assertThat(ticksUntilCampaign(leaderless, true)).isEqualTo(ticksUntilCampaign(follower(1), true) - 40);
        assertThat(ticksUntilCampaign(led, true)).isGreaterThanOrEqualTo(ELECTION);
    }
}
