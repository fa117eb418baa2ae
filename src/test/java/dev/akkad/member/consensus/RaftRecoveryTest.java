package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.consensus.journal.JournalReply;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RaftRecoveryTest {
    private static final long SELF = 1;

    private MemberContext member = MemberContexts.forcedAlone(SELF);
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
        passCheck(actor);
        if (running.isEmpty()) {
            actor.run(new RaftMember.FromJournal(new JournalReply.Persisted(0)));
        }
        return running.get(0);
    }

    /** Nobody answers, and the actor tells itself so. */
    private static void passCheck(BehaviorTestKit<RaftCommand> actor) {
        while (actor.selfInbox().hasMessages()) {
            actor.runOne();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 3, 1", "true, 3, 3", "true, 2, 1"})
    void aSettingThatTheLastStartHadCountsOnlyIfTheOthersCannotServe(boolean isSpent, long voters, int left) {
        RaftLog log = logOf(LongStream.rangeClosed(SELF, voters).boxed().toArray(Long[]::new));
        log.apply(log.noting(Notes.NONE.withForcingSpent(isSpent).encode()));

        assertThat(recover(log).voters()).hasSize(left);
        assertThat(Notes.decode(log.notes()).isForcingSpent()).isTrue();
    }

    @Test
    void aStartWithoutTheSettingArmsItAgain() {
        member = MemberContexts.of(SELF, new ArrayList<>());
        RaftLog log = logOf(SELF, 2L, 3L);
        log.apply(log.noting(Notes.NONE.withForcingSpent(true).encode()));

        recover(log);

        assertThat(written).containsExactly(log.noting(Notes.NONE.encode()));
    }

    @Test
    void forceNewClusterAppliesOncePerProcessStart() {
        assertThat(recover(logOf(SELF, 2L, 3L))).isEqualTo(Membership.ofVoters(List.of(SELF)));
        assertThat(written).isNotEmpty();
        written.clear();

        // others were added since, and the actor dies
        RaftLog grown = logOf(SELF, 4L);
        grown.apply(grown.noting(Notes.NONE.withForcingSpent(true).encode()));
        assertThat(recover(grown)).isEqualTo(Membership.ofVoters(List.of(SELF, 4L)));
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
        passCheck(actor);

        assertThat(recover(logOf(SELF, 2L, 3L))).isEqualTo(Membership.ofVoters(List.of(SELF)));
    }

    /** The flag found no member to remove, but is still used up. */
    @Test
    void aMemberThatWasAlreadyAloneKeepsMembersAddedLater() {
        assertThat(recover(logOf(SELF))).isEqualTo(Membership.ofVoters(List.of(SELF)));

        assertThat(recover(logOf(SELF, 2L))).isEqualTo(Membership.ofVoters(List.of(SELF, 2L)));
    }
}
