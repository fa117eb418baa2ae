package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.peer.state.PeerSizes;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutboxTest {
    private static final long LEADER = 1;
    private static final long PEER = 2;
    private static final long TERM = 5;
    private static final long MILLI = 1_000_000;

    private final List<List<Message>> sent = new ArrayList<>();
    private final ManualClock clock = new ManualClock();
    private final PeerSizes sizes = new PeerSizes();
    private final Drops drops = new Drops();
    private final Outbox outbox = new Outbox(new Wire(), sizes, drops, clock, new PeerHistories());

    @Test
    void messagesOfOneTurnLeaveAsOnePayloadForEachLane() {
        outbox.addAll(List.of(entries(1, 0), heartbeat()));
        outbox.addAll(List.of(entries(2, 0)));

        assertThat(outbox.flush()).isFalse();

        assertThat(sent).containsExactly(List.of(entries(1, 0), entries(2, 0)), List.of(heartbeat()));
    }

    @Test
    void aCommitNoticeIsSentAtOnceWhileEntriesAreFarApart() {
        send(entries(1, 0));
        clock.advance(10 * MILLI);
        send(entries(2, 1));
        sent.clear();

        send(news(2));

        assertThat(sent).containsExactly(List.of(news(2)));
    }

    @Test
    void aCommitNoticeRidesOnTheNextEntriesWhileTheyAreFrequent() {
        sendCloseEntries();

        outbox.addAll(List.of(news(2)));
        assertThat(outbox.flush()).isTrue();
        assertThat(sent).isEmpty();
        outbox.addAll(List.of(entries(3, 2)));
        assertThat(outbox.flush()).isFalse();

        assertThat(sent).containsExactly(List.of(entries(3, 2)));
    }

    @Test
    void aCommitNoticeWaitsForAWriterThatFollowsSlowCommitsAtOnce() {
        send(entries(1, 0));
        clock.advance(10 * MILLI);
        send(news(1));
        clock.advance(MILLI);
        send(entries(2, 1));
        clock.advance(10 * MILLI);
        sent.clear();

        outbox.addAll(List.of(news(2)));

        assertThat(outbox.flush()).isTrue();
        assertThat(sent).isEmpty();
    }

    @Test
    void aHeldCommitNoticeIsSentBeforeOtherMessages() {
        sendCloseEntries();
        outbox.addAll(List.of(news(2)));
        outbox.flush();

        send(heartbeat());

        assertThat(sent).containsExactly(List.of(news(2)), List.of(heartbeat()));
    }

    /** Sent before those entries, the notice would be rejected, and the leader would resend everything. */
    @Test
    void aCommitNoticeFollowsTheEntriesThatItDependsOn() {
        sendCloseEntries();
        outbox.addAll(List.of(entries(3, 1), heartbeat()));
        outbox.addAll(List.of(news(3)));
        outbox.flush();

        assertThat(sent).containsExactly(List.of(entries(3, 1), news(3)), List.of(heartbeat()));
    }

    @Test
    void aHeldCommitNoticeIsSentAfterItsDelay() {
        sendCloseEntries();
        outbox.addAll(List.of(news(2)));
        outbox.flush();

        outbox.sendCommitNotices();
        outbox.sendCommitNotices();

        assertThat(sent).containsExactly(List.of(news(2)));
        assertThat(outbox.flush()).isFalse();
    }

    @Test
    void aPeerWithRecentClientRequestsIsNotifiedAtOnce() {
        sendCloseEntries();
        outbox.heard(new Message.ReadIndexRequest(TERM, PEER, LEADER, 1, true));
        clock.advance(MILLI);
        send(entries(3, 1));
        sent.clear();

        send(news(3));

        assertThat(sent).containsExactly(List.of(news(3)));
    }

    @Test
    void aPeerWithoutRecentClientRequestsWaitsLikeOthers() {
        send(entries(1, 0));
        outbox.heard(new Message.ForwardedProposal(TERM, PEER, LEADER, List.of(), List.of()));
        clock.advance(2_000 * MILLI);
        sendCloseEntries();

        outbox.addAll(List.of(news(2)));

        assertThat(outbox.flush()).isTrue();
        assertThat(sent).isEmpty();
    }

    @Test
    void theLargestEntryReachesAnUnheardPeerWhateverElseTheTurnSends() {
        sizes.told(PEER, 0);

        outbox.addAll(List.of(sized(1, 3 << 20), sized(2, SizeLimits.ASSUMED.entryBytesMax()), entries(3, 0)));
        outbox.flush();

        assertThat(sentIndexes()).containsExactly(List.of(1L), List.of(2L), List.of(3L));
        assertThat(drops.count(Drops.Reason.TOO_LARGE)).isZero();
    }

    @Test
    void anEntryThatThePeerCannotTakeIsCountedAndNotSent() {
        sizes.told(PEER, 0);
        Message large = sized(2, SizeLimits.ASSUMED.payloadBytesMax());

        outbox.addAll(List.of(entries(1, 0), large));
        outbox.flush();
        assertThat(sentIndexes()).containsExactly(List.of(1L));
        assertThat(drops.count(Drops.Reason.TOO_LARGE)).isOne();
        assertThat(outbox.undeliverable(PEER)).isEqualTo(2);

        sizes.told(PEER, SizeLimits.ASSUMED.payloadBytesMax());
        send(large);
        assertThat(sentIndexes()).containsExactly(List.of(1L), List.of(2L));
    }

    /** As one payload, a window might take longer than a slow link stays up, and none of it would ever arrive. */
    @Test
    void aFullWindowLeavesInSmallPayloads() {
        outbox.addAll(List.of(sized(1, 400 << 10), sized(2, 400 << 10), sized(3, 400 << 10), sized(4, 1 << 20)));
        outbox.flush();

        assertThat(sentIndexes()).containsExactly(List.of(1L, 2L), List.of(3L), List.of(4L));
    }

    private List<List<Long>> sentIndexes() {
        return sent.stream()
                .map(payload -> payload.stream()
                        .map(append -> ((Message.AppendRequest) append).prevIndex() + 1)
                        .toList())
                .toList();
    }

    private static Message sized(long index, int bytes) {
        Entry entry = new Entry(index, TERM, Entry.Kind.COMMAND, Bytes.wrap(new byte[bytes]));
        return new Message.AppendRequest(TERM, LEADER, PEER, index - 1, TERM, 0, List.of(entry));
    }

    private void sendCloseEntries() {
        send(entries(1, 0));
        clock.advance(MILLI);
        send(entries(2, 1));
        sent.clear();
    }

    private void send(Message message) {
        outbox.addAll(List.of(message));
        assertThat(outbox.flush()).isFalse();
    }

    private static Message entries(long index, long commit) {
        Entry entry = new Entry(index, TERM, Entry.Kind.COMMAND, Bytes.utf8("x"));
        return new Message.AppendRequest(TERM, LEADER, PEER, index - 1, TERM, commit, List.of(entry));
    }

    private static Message news(long commit) {
        return new Message.AppendRequest(TERM, LEADER, PEER, commit, TERM, commit, List.of());
    }

    private static Message heartbeat() {
        return new Message.Heartbeat(TERM, LEADER, PEER, 0, 1);
    }

    private static final class ManualClock implements Clock {
        private long nanos = 1_000_000 * MILLI;

        void advance(long byNanos) {
            nanos += byNanos;
        }

        @Override
        public long monotonicMillis() {
            return nanos / MILLI;
        }

        @Override
        public long monotonicNanos() {
            return nanos;
        }

        @Override
        public long wallMillis() {
            return nanos / MILLI;
        }
    }

    private final class Wire implements PeerTransport {
        @Override
        public void send(long to, Lane lane, Bytes payload) {
            assertThat(to).isEqualTo(PEER);
            try {
                sent.add(((PeerMessage.RaftBatch) PeerCodec.decode(payload)).messages());
            } catch (CodecException e) {
                throw new AssertionError(e);
            }
            boolean isAppend = sent.get(sent.size() - 1).get(0) instanceof Message.AppendRequest;
            assertThat(lane).isEqualTo(isAppend ? Lane.ENTRIES : Lane.RAFT);
        }

        @Override
        public void receiver(Receiver receiver) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void resolve(long memberId, List<String> peerUrls) {
            throw new UnsupportedOperationException();
        }
    }
}
