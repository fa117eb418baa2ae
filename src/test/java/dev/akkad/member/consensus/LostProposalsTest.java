package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.client.pending.Proposal;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Input;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LostProposalsTest {
    private static final long SELF = 1;
    private static final long OLD_LEADER = 2;
    private static final long NEW_LEADER = 3;

    private final MemberContext member = MemberContexts.of(SELF, new ArrayList<>());
    private final LostProposals lost = new LostProposals(member.inFlight());
    private final Raft raft = follower();

    private Raft follower() {
        RaftLog log = new RaftLog();
        log.apply(new RaftEvent.Bootstrapped(Membership.ofVoters(List.of(SELF, OLD_LEADER, NEW_LEADER))));
        return Raft.recover(RaftTuning.of(member.env().settings()), new SplittableRandom(1), log, 0);
    }

    private static Bytes payload(long id) {
        return EntryCodec.encode(id, new Request.LeaseRevoke(id));
    }

    /** @param ids of the requests that the entries hold, 0 = a new leader's empty entry */
    private void append(long term, long leader, long previousTerm, long commit, long... ids) {
        long index = raft.lastIndex();
        List<Entry> entries = new ArrayList<>();
        for (long id : ids) {
            entries.add(new Entry(
                    index + 1 + entries.size(), term, Entry.Kind.COMMAND, id == 0 ? Bytes.EMPTY : payload(id)));
        }
        raft.step(
                new Input.Receive(new Message.AppendRequest(term, leader, SELF, index, previousTerm, commit, entries)));
    }

    private void propose(long id, long term) {
        member.inFlight()
                .pending
                .register(new PendingRequests.Waiting(id, PendingRequests.Kind.PROPOSAL, 0, outcome -> {}));
        Proposal proposal = new Proposal(id, payload(id));
        assertThat(member.inFlight().pending.handOver(new PendingRequests.Handed(proposal, term, raft.committed())))
                .isTrue();
    }

    private Stream<Long> waiting() {
        return member.inFlight().proposals.take(Integer.MAX_VALUE, each -> 1, each -> true).stream()
                .map(Proposal::id);
    }

    @Test
    void aLostProposalIsRepeatedOnceTheNextTermCommits() {
        append(1, OLD_LEADER, 0, 1, 0);
        propose(7, 1);
        propose(8, 1);
        append(1, OLD_LEADER, 1, 1, 8);
        append(2, NEW_LEADER, 1, 1, 0);
        // It could still be in the log of the new leader, before what is committed next.
        assertThat(lost.putBackLost(raft)).isFalse();

        append(2, NEW_LEADER, 2, 3, 9);
        assertThat(lost.putBackLost(raft)).isTrue();
        assertThat(waiting()).containsExactly(7L);
        assertThat(lost.putBackLost(raft)).isFalse();
    }

    @Test
    void aProposalOfTheCurrentTermMayStillCommit() {
        append(2, NEW_LEADER, 0, 1, 0);
        propose(7, 2);
        append(2, NEW_LEADER, 2, 2, 9);

        assertThat(lost.putBackLost(raft)).isFalse();
        assertThat(waiting()).isEmpty();
    }

    /** This member cannot know whether it was applied. */
    @Test
    void aProposalThatASnapshotMayHoldIsNotRepeated() {
        append(1, OLD_LEADER, 0, 1, 0);
        propose(7, 1);
        raft.step(new Input.Receive(new Message.InstallSnapshot(2, NEW_LEADER, SELF, 5, 2, raft.membership())));

        assertThat(lost.putBackLost(raft)).isFalse();
        assertThat(waiting()).isEmpty();
    }

    @Test
    void aDroppedProposalWaitsForTheNextLeader() {
        propose(7, 1);

        lost.putBack(List.of(payload(7)));
        lost.putBack(List.of(payload(7), payload(99))); // nobody waits for the last one

        assertThat(waiting()).containsExactly(7L);
    }
}
