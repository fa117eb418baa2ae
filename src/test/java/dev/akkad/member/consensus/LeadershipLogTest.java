package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.LoggedLines;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.raft.Input;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import dev.akkad.raft.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The lines about leadership that tools look for in etcd's log, from one member of two. */
final class LeadershipLogTest {
    private static final long SELF = 7;
    private static final long PEER = 8;
    private static final long TWO_HEARTBEATS_MILLIS = 200;

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(LeadershipLog.class);

    private final MemberContext member = MemberContexts.of(SELF, new ArrayList<>());
    private final LeadershipLog log =
            new LeadershipLog(member.env(), member.raftState().stall());
    private final RaftViewPublisher view = new RaftViewPublisher(
            member.forRaft(), TestInbox.<GuardianCommand>create().getRef(), log);
    private final Raft raft = follower();

    private Raft follower() {
        RaftLog entries = new RaftLog();
        entries.apply(new RaftEvent.Bootstrapped(Membership.ofVoters(List.of(SELF, PEER))));
        return Raft.recover(RaftTuning.of(member.env().settings()), new SplittableRandom(1), entries, 0);
    }

    private void step(Input input) {
        for (Step step = raft.step(input); !step.events().isEmpty(); ) {
            step = raft.step(new Input.Persisted(step.sequence()));
        }
    }

    private void winElection() {
        step(Input.Campaign.INSTANCE);
        step(new Input.Receive(new Message.PreVoteResponse(raft.term() + 1, PEER, SELF, true)));
        step(new Input.Receive(new Message.VoteResponse(raft.term(), PEER, SELF, true)));
    }

    @Test
    void anElectedAndALostLeaderAreLoggedOnceEach() {
        step(new Input.Receive(new Message.Heartbeat(1, PEER, SELF, 0, 0)));
        view.publish(raft);
        view.publish(raft);
        step(Input.Campaign.INSTANCE);
        view.publish(raft);
        view.publish(raft);

        assertThat(lines.all())
                .containsExactly(
                        "member 7 at term 1: leader 8 (was 0); elected leader",
                        "member 7 at term 1: leader 0 (was 8); lost leader");
    }

    @Test
    void aLeaderWarnsOfATickMoreThanTwoHeartbeatsAfterTheLast() {
        winElection();
        log.ticked(raft, 1000);
        log.ticked(raft, 1000 + TWO_HEARTBEATS_MILLIS);
        assertThat(lines.all()).isEmpty();

        log.ticked(raft, 1001 + 2 * TWO_HEARTBEATS_MILLIS);

        assertThat(lines.all()).singleElement().asString().contains("leader is overloaded likely from slow disk");
    }

    @Test
    void aLeaderWhoseEntryNoMajorityTakesIsStalledAndSaysSoOnce() {
        long timeout = member.env().settings().timing().requestTimeout().toMillis();
        winElection();
        view.publish(raft);

        log.ticked(raft, timeout);
        log.ticked(raft, timeout + 1);
        assertThat(member.raftState().stall().isOwn(timeout)).isTrue();
        assertThat(lines.all())
                .filteredOn(line -> line.contains("committed nothing"))
                .hasSize(1);

        step(new Input.Receive(new Message.AppendResponse(raft.term(), PEER, SELF, true, raft.lastIndex(), 0, 0)));
        view.publish(raft);
        assertThat(member.raftState().stall().isOwn(2 * timeout)).isFalse();
    }

    @Test
    void aFollowerDoesNotWarnOfALateTick() {
        log.ticked(raft, 1000);
        log.ticked(raft, 9000);

        assertThat(lines.all()).isEmpty();
    }
}
