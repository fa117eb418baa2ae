package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.LoggedLines;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.supervision.ExitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class FoundingCheckTest {
    private static final long SELF = 1;
    /** Far more than fit into an election timeout. */
    private static final int MANY = 1000;

    private final TestInbox<GuardianCommand> guardian = TestInbox.create();
    private final List<PeerMessage> sent = new ArrayList<>();

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(FoundingCheck.class);

    private MemberContext member;
    private boolean founded;

    private BehaviorTestKit<RaftCommand> check(int founders) {
        List<MemberRecord> infos = LongStream.rangeClosed(1, founders)
                .mapToObj(id -> new MemberRecord(id, "m" + id, List.of("http://m" + id), List.of(), false))
                .toList();
        member = MemberContexts.founding(SELF, infos, sent);
        RaftRecovery recovery = new RaftRecovery(
                member.env(),
                member.raftState(),
                member.peerState(),
                guardian.getRef(),
                events -> {},
                log -> Behaviors.empty());
        return BehaviorTestKit.create(FoundingCheck.before(
                () -> {
                    founded = true;
                    return Behaviors.empty();
                },
                recovery));
    }

    private static void askAgain(BehaviorTestKit<RaftCommand> check, int times) {
        for (int i = 0; i < times; i++) {
            check.run(RaftMember.AskAgain.INSTANCE);
        }
    }

    @Test
    void waitsForAMajorityHoweverLongTheOthersTakeToStart() {
        var check = check(3);
        askAgain(check, MANY);
        assertThat(founded).isFalse();
        assertThat(sent).contains(new PeerMessage.AmIKnown());

        check.run(new RaftCommand.PeerKnows(2, false));
        assertThat(founded).isTrue();
        assertThat(guardian.hasMessages()).isFalse();
    }

    @Test
    void aKnownMemberIsRejectedHoweverLateTheAnswerArrives() {
        var check = check(3);
        askAgain(check, MANY);

        check.run(new RaftCommand.PeerKnows(3, true));

        assertThat(founded).isFalse();
        assertThat(guardian.receiveMessage())
                .isEqualTo(new GuardianCommand.Fatal(
                        ExitReason.FORGOTTEN, "member 1 has already been bootstrapped", null));
    }

    /** The peer that knows this member may be slower than the others. */
    @Test
    void everyPeerHasAnElectionTimeoutToAnswer() {
        var check = check(5);
        for (long id = 2; id <= 4; id++) {
            check.run(new RaftCommand.PeerKnows(id, false));
        }
        assertThat(founded).isFalse();

        askAgain(check, MANY);
        assertThat(founded).isTrue();
    }

    @Test
    void warnsOnlyWhileTheMajorityIsMissing() {
        var check = check(3);
        check.run(new RaftCommand.PeerKnows(2, false));
        askAgain(check, MANY);
        assertThat(lines.all()).isEmpty();

        askAgain(check(3), MANY);
        assertThat(lines.all()).singleElement().asString().endsWith("no answer from [2, 3]");
    }

    @Test
    void aSoleFounderDoesNotWait() {
        check(1);
        assertThat(founded).isTrue();
    }

    /** A process that is stopped meanwhile ends at once. */
    @Test
    void aHandOverCompletesAtOnce() {
        List<String> done = new ArrayList<>();
        check(3).run(new RaftCommand.HandOver(() -> done.add("done")));
        assertThat(done).isNotEmpty();
    }

    @Test
    void aRemovedMemberNeverFoundsACluster() {
        var check = check(3);
        member.raftState().markRemoved();

        check.run(new RaftCommand.PeerKnows(2, false));
        askAgain(check, MANY);

        assertThat(founded).isFalse();
    }
}
