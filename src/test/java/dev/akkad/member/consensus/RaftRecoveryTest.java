package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.journal.JournalReply;
import dev.akkad.member.node.MemberContext;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RaftRecoveryTest {
    private static final long SELF = 1;

    private final MemberContext member = MemberContexts.forcedAlone(SELF);
    private final List<RaftEvent> written = new ArrayList<>();

    private static RaftLog logOf(Long... voters) {
        RaftLog log = new RaftLog();
        log.apply(new RaftEvent.Bootstrapped(Membership.ofVoters(List.of(voters))));
        log.apply(new RaftEvent.TermStarted(1));
        return log;
    }

    /** @return the membership after recovery */
    private Membership recover(RaftLog log) {
        List<Membership> running = new ArrayList<>();
        var actor = BehaviorTestKit.create(new RaftRecovery(
                        member.env(),
                        member.raftState(),
                        member.peerState(),
                        TestInbox.<GuardianCommand>create().getRef(),
                        written::addAll,
                        recovered -> {
                            running.add(recovered.membership());
                            return Behaviors.empty();
                        })
                .behavior());
        actor.run(new RaftMember.FromJournal(new JournalReply.Recovered(log)));
        if (running.isEmpty()) {
            actor.run(new RaftMember.FromJournal(new JournalReply.Persisted(0)));
        }
        return running.get(0);
    }

    @Test
    void forceNewClusterAppliesOncePerProcessStart() {
        assertThat(recover(logOf(SELF, 2L, 3L))).isEqualTo(Membership.ofVoters(List.of(SELF)));
        assertThat(written).isNotEmpty();
        written.clear();

        // others were added since, and the actor dies
        assertThat(recover(logOf(SELF, 4L))).isEqualTo(Membership.ofVoters(List.of(SELF, 4L)));
        assertThat(written).isEmpty();
    }

    @Test
    void forceNewClusterIsRepeatedAfterACrashBeforeItsWrite() {
        var actor = BehaviorTestKit.create(new RaftRecovery(
                        member.env(),
                        member.raftState(),
                        member.peerState(),
                        TestInbox.<GuardianCommand>create().getRef(),
                        written::addAll,
                        recovered -> Behaviors.empty())
                .behavior());
        actor.run(new RaftMember.FromJournal(new JournalReply.Recovered(logOf(SELF, 2L, 3L))));

        assertThat(recover(logOf(SELF, 2L, 3L))).isEqualTo(Membership.ofVoters(List.of(SELF)));
    }

    /** The flag found no member to remove, but is still used up. */
    @Test
    void aMemberThatWasAlreadyAloneKeepsMembersAddedLater() {
        assertThat(recover(logOf(SELF))).isEqualTo(Membership.ofVoters(List.of(SELF)));

        assertThat(recover(logOf(SELF, 2L))).isEqualTo(Membership.ofVoters(List.of(SELF, 2L)));
    }
}
